# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.waves[0].name: must consist of lower-case letters, digits and inner hyphens, and must not be rest
# expect: spec.waves[1].name: must consist of lower-case letters, digits and inner hyphens, and must not be rest
# valid: {spec: {waves: [{name: restless}, {name: eu-1}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: production
spec:
  namespaces: [openstack]
  waves:
  - name: rest
  - name: EU/1
