# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.defaultVolumeType: must not be empty, have white space at its ends
# expect: spec.volumeTypes[0].name: must not be empty, have white space at its ends
# expect: spec.volumeTypes[1].access.projects[0].id: must not be empty, have white space at its ends
# expect: spec.volumeTypes[1].access.projects[1].name: must not be empty, have white space at its ends
# expect: spec.volumeTypes[1].access.projects[1].domainName: must not be empty, have white space at its ends
# expect: spec.internalTenant.projectName: must not be empty, have white space at its ends
# valid: {"spec": {"defaultVolumeType": "sehr schnell", "volumeTypes": [{"name": "sehr schnell"}, {"name": "b", "access": {"projects": [{"id": "sehr schnell"}, {"name": "sehr schnell", "domainName": "sehr schnell"}]}}], "internalTenant": {"projectName": "sehr schnell"}}}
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
  defaultVolumeType: "fast "
  volumeTypes: [{"name": "fast "}, {"name": "b", "access": {"projects": [{"id": "fast "}, {"name": "fast ", "domainName": "fast "}]}}]
  internalTenant: {"projectName": "fast "}
