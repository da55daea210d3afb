# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.autoscaling.behavior.scaleUp.tolerance: should match '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$'
# expect: spec.autoscaling.behavior.scaleUp.tolerance: must be a number in quotes, such as "0.05" for 5%
# valid: {spec: {autoscaling: {behavior: {scaleUp: {tolerance: "0.1", stabilizationWindowSeconds: 60, policies: [{type: Pods, value: 1, periodSeconds: 60}]}}}}}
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
    targetCPUUtilization: 80
    behavior:
      scaleUp:
        tolerance: some
