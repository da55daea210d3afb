# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: autoscaling-reach
# expect: spec.autoscaling.targetMemoryUtilization: can never be reached: the memory limit is 720Mi and the request is 720Mi; lower the target or raise the limit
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
  autoscaling:
    maxReplicas: 5
    targetMemoryUtilization: 101
