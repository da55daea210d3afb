# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.waves[0].clusterSelector.matchExpressions[0].key: Required value
# expect: spec.waves[0].clusterSelector.matchExpressions[0].operator: Required value
# valid: {spec: {waves: [{name: a, clusterSelector: {matchExpressions: [{key: stage, operator: Exists}]}}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: production
spec:
  namespaces: [openstack]
  waves:
  - name: a
    clusterSelector: {matchExpressions: [{}]}
