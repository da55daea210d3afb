# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.backup.deployment.replicas: must be at most 5
# expect: spec.coordination: requires the reporter, which watches the lock server and the replicas
# valid: {spec: {backup: {deployment: {replicas: 5}}, reporter: null}}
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
  coordination: {secretRef: {name: locks}}
  reporter: {enabled: false}
  backup: {deployment: {replicas: 6}}
