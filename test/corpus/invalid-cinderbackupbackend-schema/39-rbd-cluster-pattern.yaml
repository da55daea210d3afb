# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.clusterName: should match '^[A-Za-z0-9_-]+$'
# expect: spec.rbd.clusterName: must consist of letters, digits, underscores and hyphens, such as ceph
# protects: other files of the pod, from a path in the name of ceph.conf
# says: spec.rbd: clusterName or user contains a "/" or a bracket
# valid: {spec: {rbd: {clusterName: ceph_a-1}}}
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
    - 10.244.0.0/16
    keySecretRef:
      name: ceph-client-cinder
    clusterName: ../attacker
