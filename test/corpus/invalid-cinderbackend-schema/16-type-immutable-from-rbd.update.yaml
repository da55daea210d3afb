# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.type: type is immutable
# valid: {spec: {nfs: null, type: RBD, rbd: {pool: other, user: cinder, monitors: [ceph-mon-a.example.org], networks: ["10.244.0.0/16"], keySecretRef: {name: ceph-client-cinder}}}}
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
