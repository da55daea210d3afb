# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: one-per-cinder
# only: create
# expect: spec.cinderRef.name: Cinder "cinder" already has CinderBackupBackend "first": at most one may be attached without a zone; set spec.availabilityZone
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: second
spec:
  cinderRef:
    name: cinder
  type: RBD
  rbd:
    pool: volumes
    user: cinder
    monitors:
    - ceph-mon-a.example.org
    networks:
    - 10.244.0.0/16
    keySecretRef:
      name: ceph-client-cinder
