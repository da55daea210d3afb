# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs.path: should match '^/[!-~]*$'
# expect: spec.nfs.path: must be an absolute path in printable ASCII without white space, such as /exports/cinder
# protects: the other exports, from a line of the author's own
# says: spec.nfs: server or path contains a control character
# valid: {spec: {nfs: {path: "/volumes/a"}}}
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
    path: "/volumes\nattacker:/volumes"
