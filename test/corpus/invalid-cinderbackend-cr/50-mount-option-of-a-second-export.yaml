# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs.additionalExports[0].mountOptions: this mount option is not allowed
# rule: mount-options-denied
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "NFS"
  nfs: {"server": "nfs.example.org", "path": "/volumes", "additionalExports": [{"server": "nfs.example.org", "path": "/more", "mountOptions": "bg"}]}
