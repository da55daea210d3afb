# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.waves[0].approval: Unsupported value: "Manual"
# valid: {spec: {waves: [{name: a, approval: Required}, {name: b, approval: NotRequired}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: production
spec:
  namespaces: [openstack]
  waves:
  - {name: a, approval: Manual}
