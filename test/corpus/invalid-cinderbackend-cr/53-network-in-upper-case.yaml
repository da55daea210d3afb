# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: network-canonical
# expect: spec.rbd.networks[0]: must be written in its shortest form, and in lower case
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
    - ceph-mon-a.example.org
    networks:
    - "2001:0DB8::/64"
    keySecretRef:
      name: ceph-client-cinder
