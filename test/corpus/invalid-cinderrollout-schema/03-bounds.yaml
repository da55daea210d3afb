# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.namespaces: should have at least 1 items
# expect: spec.waves[0].maxFailures: should be greater than or equal to 0
# valid: {spec: {namespaces: [openstack], waves: [{name: canary, maxFailures: 0}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: production
spec:
  namespaces: []
  waves:
  - {name: canary, maxFailures: -1}
