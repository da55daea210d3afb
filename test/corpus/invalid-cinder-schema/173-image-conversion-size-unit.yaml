# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.volume.imageConversion.size: should match '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$'
# expect: spec.volume.imageConversion.size: must be a size above zero with its unit, such as 200Gi
# valid: {spec: {volume: {imageConversion: {size: 200G}}}}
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
  volume:
    imageConversion:
      size: 200GB
