# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: network-canonical
# expect: spec.rbd.networks[0]: must be a CIDR in its canonical form, with the host bits zero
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
    - ceph-mon-a.example.org
    networks:
    - 10.256.0.0/16
    keySecretRef:
      name: ceph-client-cinder
