# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.gateway: gateway requires keystoneEndpoint: without it the API runs with auth_strategy = noauth and would be published without authentication
# protects: the volumes of every project, from an API that asks nobody who he is
# says: runs without authentication
# valid: {spec: {gateway: {hostname: volume.example.org}, keystoneEndpoint: "https://keystone.example.org/v3", serviceUser: {secretRef: {name: cinder-user}}}}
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
  gateway:
    parentRef:
      name: public
    hostname: attacker.example.org
