# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.user: should match '^[A-Za-z0-9._-]+$'
# expect: spec.rbd.user: must consist of letters, digits, dots, underscores and hyphens, without white space
# protects: other files of the pod, from a path in the name of the keyring
# says: spec.rbd: clusterName or user contains a "/" or a bracket
# valid: {spec: {rbd: {user: cinder.edge-1}}}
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
    user: ../../attacker
    monitors:
    - ceph-mon-a.example.org
    networks:
    - 10.244.0.0/16
    keySecretRef:
      name: ceph-client-cinder
