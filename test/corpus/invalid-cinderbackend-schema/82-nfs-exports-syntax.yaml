# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs.additionalExports[0].server: must be a host name
# expect: spec.nfs.additionalExports[0].path: must be an absolute path
# valid: {"spec": {"nfs": {"additionalExports": [{"server": "nfs.example.org", "path": "/more"}]}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "NFS"
  nfs: {"server": "nfs.example.org", "path": "/volumes", "additionalExports": [{"server": "nfs:2049", "path": "more"}]}
