# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.defaultVolumeType: must be the name of an entry of volumeTypes that all projects may use
# expect: spec.volumeTypes[0].backend: conflicts with volume_backend_name
# expect: spec.volumeTypes[0].qos.limits: name and consumer are no limits
# expect: spec.volumeTypes[0].access.projects[0]: set either id, or name
# valid: {"spec": {"volumeTypes": [{"name": "a", "backend": "b"}]}}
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
  defaultVolumeType: "a"
  volumeTypes: [{"name": "a", "backend": "b", "extraSpecs": {"volume_backend_name": "c"}, "qos": {"limits": {"consumer": "both"}}, "access": {"projects": [{"id": "1", "name": "p"}]}}]
