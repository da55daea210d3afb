# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.monitors: should have at least 1 items
# valid: {spec: {rbd: {monitors: [ceph-mon-a]}}}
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
    monitors: []
    networks:
    - 10.244.0.0/16
    keySecretRef:
      name: ceph-client-cinder
