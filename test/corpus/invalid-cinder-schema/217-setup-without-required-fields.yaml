# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.volumeTypes[0].name: Required value
# expect: spec.volumeTypes[0].qos.limits: Required value
# expect: spec.registration.adminSecretRef: Required value
# expect: spec.notifications.secretRef: Required value
# expect: spec.api.tls.secretRef: Required value
# valid: {"spec": {"volumeTypes": null, "registration": {"adminSecretRef": {"name": "secret"}}, "notifications": {"secretRef": {"name": "secret"}}, "api": {"tls": {"secretRef": {"name": "secret"}}}}}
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
  keystoneEndpoint: "https://keystone.example.org"
  serviceUser: {"secretRef": {"name": "user"}}
  region: "north"
  volumeTypes: [{"qos": {}}]
  registration: {}
  notifications: {}
  api: {"tls": {}}
