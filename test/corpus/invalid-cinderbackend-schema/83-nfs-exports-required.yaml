# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs.additionalExports[0].server: Required value
# expect: spec.nfs.additionalExports[0].path: Required value
# valid: {"spec": {"nfs": {"additionalExports": [{"server": "nfs.example.org", "path": "/more"}]}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "NFS"
  nfs: {"server": "nfs.example.org", "path": "/volumes", "additionalExports": [{}]}
