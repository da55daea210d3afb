# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.replicas: must be 1, because Cinder's NFS driver does not support active/active
# valid: {spec: {replicas: 1}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: nfs.example.org, path: /volumes}
  replicas: 2
