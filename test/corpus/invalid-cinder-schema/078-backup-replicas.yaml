# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.backup.deployment.replicas: volume/backup deployments run exactly one replica (the NFS drivers refuse active/active); several backup pods need spec.coordination
# valid: {spec: {backup: {deployment: {replicas: 1}}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
spec:
  openStackRelease: '2026.1'
  image:
    repository: registry.example.org/openstack/cinder
    tag: '2026.1'
  database:
    host: mariadb.example.org
    database: cinder
    secretRef:
      name: cinder-db
  cache:
    servers:
    - memcached.example.org:11211
  messaging:
    secretRef:
      name: cinder-bus
  backup:
    deployment:
      replicas: 2
