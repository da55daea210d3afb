# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec: has networkPolicy, dbBackup or successor without a value
# expect: spec.api: has tls without a value
# expect: spec.database: has tls without a value
# expect: spec.messaging: has tls without a value
# expect: spec.notifications: has tls without a value
# expect: spec.coordination: has tls without a value
# valid: {spec: {networkPolicy: null, api: {tls: null}, database: {tls: {}}, messaging: {tls: null}, notifications: {tls: null}, coordination: {tls: null}}}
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
    tls:
  cache:
    servers:
    - memcached.example.org:11211
  messaging:
    secretRef:
      name: cinder-bus
    tls:
  networkPolicy:
    # ingress: [{namespaceSelector: {}}]
  api:
    tls:
  notifications:
    secretRef:
      name: billing
    tls:
  coordination:
    secretRef:
      name: locks
    tls:
