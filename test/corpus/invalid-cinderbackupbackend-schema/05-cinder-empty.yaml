# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.cinderRef.name: should be at least 1 chars long
# expect as an update: spec.cinderRef: cinderRef is immutable
# valid: {spec: {cinderRef: {name: c}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: ''
  type: NFS
  nfs:
    server: nfs.example.org
    path: /volumes
