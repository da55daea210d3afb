# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.monitors[0]: should be at least 1 chars long
# expect: spec.rbd.monitors[0]: must be one monitor
# valid: {spec: {rbd: {monitors: [m]}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: RBD
  rbd:
    pool: volumes
    user: cinder
    monitors:
    - ''
    networks:
    - 10.244.0.0/16
    keySecretRef:
      name: ceph-client-cinder
