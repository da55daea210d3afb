# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata: {name: rbd-backups, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: RBD
  rbd: {pool: backups, user: backups, keySecretRef: {name: ceph-backups}, monitors: [198.18.0.102], networks: [198.18.0.0/24]}
