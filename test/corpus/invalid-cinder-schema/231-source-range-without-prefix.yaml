# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.api.service.loadBalancerSourceRanges[0]: should match
# expect: spec.api.service.loadBalancerSourceRanges[0]: must be one network
# valid: {spec: {api: {service: {loadBalancerSourceRanges: [192.0.2.1/32]}}}}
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
  keystoneEndpoint: https://keystone.example.org/v3
  serviceUser:
    secretRef:
      name: cinder-keystone
  api:
    service:
      type: LoadBalancer
      loadBalancerSourceRanges: [192.0.2.1]
