# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs.path: should match '^/[!-~]*$'
# expect: spec.nfs.path: must be an absolute path in printable ASCII without white space, such as /exports/cinder
# protects: the node, from a mount of something else
# says: spec.nfs: server or path contains white space or starts with "#"
# valid: {spec: {nfs: {path: "/my-volumes"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: NFS
  nfs:
    server: nfs.example.org
    path: /my attacker
