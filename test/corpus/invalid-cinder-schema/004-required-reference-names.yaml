# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.database.secretRef.name: Required value
# expect: spec.messaging.secretRef.name: Required value
# expect: spec.messaging.tls.caBundleSecretRef.name: Required value
# expect: spec.serviceUser.secretRef.name: Required value
# expect: spec.gateway.parentRef.name: Required value
# valid: {spec: {database: {secretRef: {name: cinder-db}}, messaging: {secretRef: {name: cinder-bus}, tls: {caBundleSecretRef: {name: bus-ca, key: ca.pem}}}, serviceUser: {secretRef: {name: cinder-user}}, gateway: {parentRef: {name: public, namespace: gateways, sectionName: https}}}}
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
    secretRef: {}
  cache:
    servers:
    - memcached.example.org:11211
  messaging:
    secretRef: {}
    tls:
      caBundleSecretRef: {}
  keystoneEndpoint: https://keystone.example.org/v3
  serviceUser:
    secretRef: {}
  gateway:
    parentRef: {}
    hostname: volume.example.org
    path: /volume
    annotations:
      example.org/owner: storage
