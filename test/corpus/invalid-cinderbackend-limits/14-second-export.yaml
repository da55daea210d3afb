# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs: nfs.example.org:/more/ is not permitted.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "NFS"
  nfs: {"server": "nfs.example.org", "path": "/volumes", "additionalExports": [{"server": "nfs.example.org", "path": "/more"}]}
