# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The same Ceph cluster as rbd-a, with another pool and another user. Neither user can open the other pool.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: rbd-b, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: RBD
  rbd: {pool: archive, user: archive, keySecretRef: {name: ceph-archive}, monitors: [198.18.0.102], networks: [198.18.0.0/24]}
  migrateTo: [nfs-a, rbd-a]
