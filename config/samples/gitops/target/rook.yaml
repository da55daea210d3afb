# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The pool and the user of the volumes, and a name for the monitors.
# In the operator's repository, 'make generate' writes this file from config/samples/rook/target.yaml.
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata:
  name: volumes
  namespace: rook-ceph
spec:
  replicated:
    size: 3
---
# Rook stores the key in the Secret rook-ceph-client-cinder-a, as userKey.
apiVersion: ceph.rook.io/v1
kind: CephClient
metadata:
  name: cinder-a
  namespace: rook-ceph
spec:
  # Choose the type before Rook creates the key. aes works with every client. Prefer aes256k if Cinder's image and
  # all hypervisors have Ceph 19.2.6, 20.2.4 or newer. Rook has this field since 1.19.9 and 1.20.5.
  # Remove these two lines only with an earlier version of 1.19 or 1.20, or with 1.17 or 1.18.
  security:
    cephx: {keyType: aes}
  caps:
    mon: profile rbd
    osd: profile rbd pool=volumes
    mgr: profile rbd pool=volumes
---
# Rook keeps the endpoints of this name current. Leave the Service out if your cluster has it already.
apiVersion: v1
kind: Service
metadata:
  name: rook-ceph-active-mons
  namespace: rook-ceph
spec:
  clusterIP: None
  ports:
  - {name: tcp-msgr2, port: 3300}
  - {name: tcp-msgr1, port: 6789}
