# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs.server: should be at least 1 chars long
# expect: spec.nfs.server: must be a host name or an IP address, without brackets, port, path and white space
# valid: {spec: {nfs: {server: nfs}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: NFS
  nfs:
    server: ''
    path: /volumes
