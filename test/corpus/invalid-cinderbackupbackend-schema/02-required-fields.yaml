# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.cinderRef: Required value
# expect: spec.type: Required value
# valid: {spec: {cinderRef: {name: cinder}, type: NFS, nfs: {server: nfs.example.org, path: "/volumes"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec: {}
