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
  api: {deployment: {replicas: 1}}
  # Each service then logs its options.
  logging: {debug: true}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata: {name: nfs-backups, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: nfs.example.org, path: /nfs-backups}
  compression: zstd
---
# A mock stands for this array; see array_test.go.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: array, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: Driver
  image: {repository: registry.example.org/openstack/cinder, tag: "2026.1"}
  driver:
    class: cinder.volume.drivers.dell_emc.powerstore.driver.PowerStoreDriver
    secretOptions:
      - {name: san_login, secretRef: {name: array}}
      - {name: san_password, secretRef: {name: array}}
      # Cinder does not mark this option as secret.
      - {name: san_clustername, secretRef: {name: array}}
    files: [{name: ca.crt, secretRef: {name: array}, option: driver_ssl_cert_path}]
    egress: [{cidr: 198.18.0.2/32, ports: [443]}]
    probe: {host: 198.18.0.2, port: 443}
  extraOptions: {san_ip: 198.18.0.2, driver_ssl_cert_verify: "true"}
---
# The classes for NFS and Ceph through type Driver. The Secret ceph-driver has ceph.conf and the keyring.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: nfs-driver, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: Driver
  driver:
    class: cinder.volume.drivers.nfs.NfsDriver
    exports: [{server: nfs.example.org, path: /nfs-driver}]
  extraOptions: {nas_secure_file_operations: "true", nas_secure_file_permissions: "true"}
  migrateTo: [rbd-driver]
  deployment:
    podAnnotations: {example.org/array: nfs}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: rbd-driver, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: Driver
  driver:
    class: cinder.volume.drivers.rbd.RBDDriver
    files:
      - {name: ceph.conf, secretRef: {name: ceph-driver}, option: rbd_ceph_conf, shared: true}
      - {name: ceph.client.driver.keyring, secretRef: {name: ceph-driver, key: keyring}, directory: /etc/ceph, shared: true}
    egress: [{cidr: 198.18.0.0/24, shared: true}]
    probe: {host: 198.18.0.102, port: 3300}
  extraOptions: {rbd_pool: volumes, rbd_user: driver}
