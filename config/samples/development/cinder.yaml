# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The Cinder of each target in kind. It uses the servers of hack/tilt/servers.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder-edge-1
  namespace: openstack
spec:
  targetClusterRef: {name: edge-1}
  openStackRelease: "2026.1"
  image:
    repository: registry.example.org/openstack/cinder
    tag: "2026.1"
    # The image is on the node, and in no registry.
    pullPolicy: IfNotPresent
  database: {host: mariadb.openstack.svc, database: cinder, secretRef: {name: cinder-database}}
  cache: {servers: ["memcached.openstack.svc:11211"]}
  messaging: {secretRef: {name: cinder-messaging}}
  api: {deployment: {replicas: 1}}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: volumes-edge-1
  namespace: openstack
spec:
  cinderRef: {name: cinder-edge-1}
  type: RBD
  rbd: {pool: volumes, user: cinder, keySecretRef: {name: cinder-ceph}, monitors: [ceph.openstack.svc], networks: [10.244.0.0/16]}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: backups-edge-1
  namespace: openstack
spec:
  cinderRef: {name: cinder-edge-1}
  type: RBD
  rbd: {pool: backups, user: cinder, keySecretRef: {name: cinder-ceph}, monitors: [ceph.openstack.svc], networks: [10.244.0.0/16]}
