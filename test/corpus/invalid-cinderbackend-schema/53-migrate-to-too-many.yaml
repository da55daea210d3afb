# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.migrateTo: must have at most 16 items
# valid: {spec: {migrateTo: [nfs-0, nfs-1, nfs-2, nfs-3, nfs-4, nfs-5, nfs-6, nfs-7, nfs-8, nfs-9, nfs-10, nfs-11, nfs-12, nfs-13, nfs-14, nfs-15]}}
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
  migrateTo: [nfs-0, nfs-1, nfs-2, nfs-3, nfs-4, nfs-5, nfs-6, nfs-7, nfs-8, nfs-9, nfs-10, nfs-11, nfs-12, nfs-13, nfs-14, nfs-15, nfs-16]
