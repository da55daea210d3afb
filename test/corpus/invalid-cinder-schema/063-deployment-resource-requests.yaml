# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.api.deployment.resources.requests.memory: should match '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$'
# expect: spec.api.deployment.resources.requests: cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi
# valid: {spec: {api: {deployment: {resources: {requests: {memory: "720Mi", cpu: 1}}}}}}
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
  api:
    deployment:
      resources:
        requests:
          memory: plenty
