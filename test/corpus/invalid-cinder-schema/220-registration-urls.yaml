# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.registration.publicURL: must be a URL with the version of the API
# expect: spec.registration.internalURL: must be a URL with the version of the API
# valid: {"spec": {"registration": {"publicURL": "https://cloud.example.org/volume/v3", "internalURL": "http://cinder:8776/v3/%(project_id)s"}}}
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
  registration: {"adminSecretRef": {"name": "secret"}, "publicURL": "https://cinder.example.org", "internalURL": "cinder:8776/v3"}
