# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The database and the message bus are not managed, so that each can have two users that take turns.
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
  region: RegionOne
  serviceUser: {username: cinder, secretRef: {name: cinder-keystone}}
  keyManager: {type: Barbican, barbican: {endpoint: "http://compute.openstack.svc:9311"}}
  registration: {adminSecretRef: {name: keystone-admin}}
  volumeTypes:
    - {name: nfs-a, backend: nfs-a}
    - {name: nfs-b, backend: nfs-b}
    - {name: rbd-a, backend: rbd-a}
    - {name: nfs-a-encrypted, backend: nfs-a, encryption: {}}
    - {name: rbd-a-encrypted, backend: rbd-a, encryption: {}}
  extraConfig:
    DEFAULT: {quota_volumes: "200", quota_backups: "100"}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: nfs-a, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: nfs.example.org, path: /nfs-a, snapshots: true}
---
# start/mount-nfs.sh lets libvirt change the owners on this export.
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
  migrateTo: [nfs-a]
  rbd:
    pool: volumes
    user: volumes
    keySecretRef: {name: ceph-volumes}
    secretUUID: 457eb676-33da-42ec-9a8c-9293d545c337
    monitors: [198.18.0.102]
    networks: [198.18.0.0/24]
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata: {name: nfs-backups, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: nfs.example.org, path: /nfs-backups}
  compression: zstd
