# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.migrateTo[1]: Duplicate value
# valid: {spec: {migrateTo: [nfs-b]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: NFS
  nfs:
    server: nfs.example.org
    path: /volumes
  migrateTo: [nfs-b, nfs-b]
