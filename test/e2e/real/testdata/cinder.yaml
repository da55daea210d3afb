# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata: {name: cinder, namespace: openstack}
spec:
  targetClusterRef: {name: edge-1}
  openStackRelease: "2026.1"
  image: {repository: registry.example.org/openstack/cinder, tag: "2026.1"}
  secretStoreRef: {kind: ClusterSecretStore, name: lab}
  database: {clusterRef: {name: mariadb}, database: cinder, secretRef: {name: cinder-database}}
  messaging: {clusterRef: {name: rabbitmq}}
  cache: {servers: ["memcached.openstack.svc:11211"]}
  keystoneEndpoint: http://keystone.openstack.svc:5000/v3
  serviceUser: {username: cinder, projectName: service, secretRef: {name: cinder-keystone}}
  region: RegionOne
  registration: {adminSecretRef: {name: keystone-admin}}
  volumeTypes:
    - {name: nfs-a, backend: nfs-a}
    - {name: nfs-b, extraSpecs: {volume_backend_name: nfs-b}} # a test detaches this backend
    - {name: rbd-a, backend: rbd-a}
  # The tests judge the defaults. If a test needs another setting than a quota, change the default.
  extraConfig:
    DEFAULT: {quota_volumes: "200", quota_backups: "100"}
  # A test drains node-3 while the backup service works there.
  backup:
    deployment:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3]}]}}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: nfs-a, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: nfs.example.org, path: /nfs-a}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: nfs-b, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: nfs.example.org, path: /nfs-b}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: rbd-a, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: RBD
  rbd: {pool: volumes, user: volumes, keySecretRef: {name: ceph-volumes}, monitors: [198.18.0.102], networks: [198.18.0.0/24]}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata: {name: nfs-backups, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: nfs.example.org, path: /nfs-backups}
  compression: zstd
