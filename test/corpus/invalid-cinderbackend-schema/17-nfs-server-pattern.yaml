# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs.server: should match '^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$'
# expect: spec.nfs.server: must be a host name or an IP address, without brackets, port, path and white space
# protects: the node, from a mount of something else
# says: spec.nfs.server is neither a host name nor an IP address
# valid: {spec: {nfs: {server: "2001:db8::1"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: NFS
  nfs:
    server: --source=/attacker
    path: /volumes
