# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.volumeTypes[0].qos.consumer: Unsupported value
# expect: spec.volumeTypes[0].encryption.controlLocation: Unsupported value
# expect: spec.notifications.queueType: Unsupported value
# expect: spec.notifications.usageAudit: Unsupported value
# expect: spec.api.auditLog: Unsupported value
# valid: {"spec": {"volumeTypes": null, "notifications": {"queueType": "Classic", "usageAudit": "Hourly"}, "api": {"auditLog": "Log"}}}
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
  volumeTypes: [{"name": "a", "qos": {"consumer": "frontend", "limits": {}}, "encryption": {"controlLocation": "both"}}]
  notifications: {"secretRef": {"name": "secret"}, "queueType": "quorum", "usageAudit": "hour"}
  api: {"auditLog": "File"}
