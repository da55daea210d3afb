# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.monitors: must have at most 16 items
# valid: {spec: {rbd: {monitors: [ceph-mon-0, ceph-mon-1, ceph-mon-2, ceph-mon-3, ceph-mon-4, ceph-mon-5, ceph-mon-6, ceph-mon-7, ceph-mon-8, ceph-mon-9, ceph-mon-10, ceph-mon-11, ceph-mon-12, ceph-mon-13, ceph-mon-14, ceph-mon-15]}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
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
    - ceph-mon-0
    - ceph-mon-1
    - ceph-mon-2
    - ceph-mon-3
    - ceph-mon-4
    - ceph-mon-5
    - ceph-mon-6
    - ceph-mon-7
    - ceph-mon-8
    - ceph-mon-9
    - ceph-mon-10
    - ceph-mon-11
    - ceph-mon-12
    - ceph-mon-13
    - ceph-mon-14
    - ceph-mon-15
    - ceph-mon-16
    networks:
    - 10.244.0.0/16
    keySecretRef:
      name: ceph-client-cinder
