# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.settleTime: must be a duration in days, hours, minutes and seconds
# expect: spec.progressDeadline: must be a duration in days, hours, minutes and seconds
# expect: spec.waves[0].soak: must be a duration in days, hours, minutes and seconds
# valid: {spec: {settleTime: 0s, progressDeadline: 1h30m, waves: [{name: canary, soak: 24h}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: production
spec:
  namespaces: [openstack]
  settleTime: -5m
  progressDeadline: 2 hours
  waves:
  - {name: canary, soak: 1w}
