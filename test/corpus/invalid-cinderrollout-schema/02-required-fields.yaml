# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.namespaces: Required value
# expect: spec.waves[0].name: Required value
# valid: {spec: {namespaces: [openstack], waves: [{name: canary}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: production
spec:
  waves:
  - soak: 1h
