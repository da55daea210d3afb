# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.cinderRef.name: Required value
# expect: spec.nfs.server: Required value
# expect: spec.nfs.path: Required value
# expect: spec.rbd.pool: Required value
# expect: spec.rbd.user: Required value
# expect: spec.rbd.monitors: Required value
# expect: spec.rbd.networks: Required value
# expect: spec.rbd.keySecretRef: Required value
# valid: {spec: {rbd: null, cinderRef: {name: cinder}, nfs: {server: nfs.example.org, path: "/volumes"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {}
  type: NFS
  nfs: {}
  rbd: {}
