# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata: {name: cinder, namespace: openstack}
spec:
  targetClusterRef: {name: edge-1}
  openStackRelease: "2026.1"
  image: {repository: registry.example.org/openstack/cinder, tag: "2026.1"}
  database: {host: mariadb.openstack.svc, database: cinder, secretRef: {name: cinder-logins}}
  messaging: {secretRef: {name: cinder-logins}}
  cache: {servers: ["memcached.openstack.svc:11211"]}
  keystoneEndpoint: http://keystone.openstack.svc:5000/v3
  serviceUser: {username: cinder, secretRef: {name: cinder-keystone}}
  volumeTypes: [{name: rbd-a, backend: rbd-a}]
  extraConfig:
    DEFAULT: {quota_volumes: "200", quota_backups: "100"}
  api: {deployment: {replicas: 2}}
  # The tests take node-3 away, so the single pods must be there.
  scheduler: &onNode3
    deployment:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3]}]}}
  volume: *onNode3
  backup: *onNode3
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
metadata: {name: rbd-backups, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: RBD
  rbd: {pool: backups, user: backups, keySecretRef: {name: ceph-backups}, monitors: [198.18.0.102], networks: [198.18.0.0/24]}
