# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec: exactly the block that matches type must be set: nfs for NFS, rbd for RBD
# valid: {spec: {nfs: {server: nfs.example.org, path: "/volumes"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: NFS
