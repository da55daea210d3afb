# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.namespaces[1]: must be the name of a namespace, or * for all; patterns do not work
# expect: spec.waves[0].namespaces[0]: must be the name of a namespace, or * for all; patterns do not work
# valid: {spec: {namespaces: [openstack, "*"], waves: [{name: canary, namespaces: [region-1, "*"]}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: production
spec:
  namespaces: [openstack, region-*]
  waves:
  - name: canary
    namespaces: ["region-1,region-2"]
