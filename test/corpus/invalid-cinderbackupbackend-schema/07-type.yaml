# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.type: Unsupported value: "LVM": supported values: "NFS", "RBD", "S3", "Swift"
# valid: {spec: {type: NFS}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: LVM
  nfs:
    server: nfs.example.org
    path: /volumes
