# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The Cinder that takes over from old-cinder.yaml.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata: {name: cinder, namespace: openstack}
spec:
  targetClusterRef: {name: edge-1}
  openStackRelease: "2025.1"
  image: {repository: registry.example.org/openstack/cinder, tag: "2025.1"}
  nameTemplates: {volume: "%s"}
  database: {clusterRef: {name: mariadb}, database: cinder, secretRef: {name: cinder-database}, deletionPolicy: Retain}
  messaging: {clusterRef: {name: rabbitmq}}
  cache: {servers: ["memcached.openstack.svc:11211"]}
  keystoneEndpoint: http://keystone.openstack.svc:5000/v3
  serviceUser: {username: cinder, projectName: service, secretRef: {name: cinder-keystone}}
  api: {deployment: {replicas: 1}}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: rbd-a, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  names: {host: "rbd:volumes", section: Ceph_SSD, cluster: ceph, volumeBackendName: SSD}
  type: RBD
  rbd:
    pool: volumes
    user: volumes
    keySecretRef: {name: ceph-volumes}
    monitors: ["[v2:198.18.0.102:3300/0,v1:198.18.0.102:6789/0]"]
    networks: [198.18.0.0/24]
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata: {name: rbd-backups, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: RBD
  rbd: {pool: backups, user: backups, keySecretRef: {name: ceph-backups}, monitors: ["v2:198.18.0.102:3300/0"], networks: [198.18.0.0/24]}
