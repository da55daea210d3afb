# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The Cinder of cinder.yaml with Keystone: its API asks for a token, and its services log in as the user of the Secret
# cinder-keystone (see demo/prerequisites.yaml). Apply one of the two.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
  namespace: openstack
spec:
  targetClusterRef:
    name: edge-1
  targetNamespace: openstack
  openStackRelease: "2026.1"
  image:
    repository: registry.example.org/openstack/cinder
    tag: "2026.1"
  database:
    host: mariadb.openstack.svc.cluster.local
    database: cinder
    secretRef:
      name: cinder-database
  cache:
    servers:
    - memcached.openstack.svc.cluster.local:11211
  messaging:
    secretRef:
      name: cinder-messaging
  defaultVolumeType: standard
  volumeTypes:
  - name: standard
  keystoneEndpoint: http://keystone.openstack.svc.cluster.local:5000/v3
  serviceUser:
    username: cinder
    projectName: service
    userDomainName: Default
    projectDomainName: Default
    secretRef:
      name: cinder-keystone
      key: password
  region: RegionOne
  # The operator creates the service user and the endpoints with this login.
  registration:
    adminSecretRef:
      name: keystone-admin
