# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: endpoint-password
# expect: spec.keystoneEndpoint: the URL has a password
# expect: spec.keystonePublicEndpoint: the URL has a password
# expect: spec.glanceEndpoint: the URL has a password
# expect: spec.keyManager.barbican.endpoint: the URL has a password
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
  keystoneEndpoint: https://user:made-up@keystone.example.org/v3
  keystonePublicEndpoint: https://user:made-up@identity.example.org/v3
  glanceEndpoint: https://user:made-up@glance.example.org
  serviceUser:
    secretRef:
      name: cinder-user
  keyManager:
    type: Barbican
    barbican:
      endpoint: https://user:made-up@barbican.example.org
