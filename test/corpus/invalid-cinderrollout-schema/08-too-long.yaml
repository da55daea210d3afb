# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.namespaces[0]: may not be more than 63 bytes
# expect: spec.settleTime: may not be more than 20 bytes
# expect: spec.progressDeadline: may not be more than 20 bytes
# expect: spec.waves[0].name: may not be more than 63 bytes
# expect: spec.waves[0].namespaces[0]: may not be more than 63 bytes
# expect: spec.waves[0].soak: may not be more than 20 bytes
# expect: spec.waves[0].maxConcurrent: may not be more than 4 bytes
# valid: {spec: {namespaces: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa], settleTime: 1000h10000m100000s, progressDeadline: 1000h10000m100000s, waves: [{name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, namespaces: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa], soak: 1000h10000m100000s, maxConcurrent: 100%}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: production
spec:
  namespaces: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa]
  settleTime: 11111111111111111111s
  progressDeadline: 11111111111111111111s
  waves:
  - name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    namespaces: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa]
    soak: 11111111111111111111s
    maxConcurrent: 1000%
