# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# A Cinder whose services run on the target cluster edge-1. What it names lives there, in the same namespace: the Secrets
# cinder-database and cinder-messaging of demo/prerequisites.yaml. Without targetClusterRef everything is created beside this
# resource.
#
# It has no keystoneEndpoint, so its API asks nobody for a password: whoever reaches port 8776 may create and delete volumes
# of every project. cinder-with-keystone.yaml is the same Cinder with authentication.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
  namespace: openstack
spec:
  targetClusterRef:
    name: edge-1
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
    backend: nfs-a
