# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec: exactly the block that matches type must be set: nfs for NFS, rbd for RBD
# valid: {spec: {nfs: null, rbd: {pool: volumes, user: cinder, monitors: [ceph-mon-a.example.org], networks: ["10.244.0.0/16"], keySecretRef: {name: ceph-client-cinder}}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: RBD
  nfs:
    server: nfs.example.org
    path: /volumes
