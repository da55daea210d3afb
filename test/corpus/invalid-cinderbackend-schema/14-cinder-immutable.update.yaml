# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.cinderRef: cinderRef is immutable
# valid: {spec: {cinderRef: {name: cinder}, nfs: {path: "/other"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: other
  type: NFS
  nfs:
    server: nfs.example.org
    path: /volumes
