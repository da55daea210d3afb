# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# What all sites have in common. To upgrade the fleet, change the release and the tag here. Each target needs the Secrets of
# demo/prerequisites.yaml.
#
# Without keystoneEndpoint the API asks for no login. cinder-with-keystone.yaml has the fields to add.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
  namespace: openstack
spec:
  openStackRelease: "2026.1"
  image:
    repository: registry.example.org/openstack/cinder
    tag: "2026.1"
  deletionProtection: true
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
    backend: volumes
    qos:
      limits:
        total_iops_sec: "500"
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: volumes
  namespace: openstack
spec:
  cinderRef:
    name: cinder
  type: NFS
  nfs:
    path: /volumes
