# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.names.section: must not be a section of Cinder's own configuration
# rule: section-of-cinder
# only: create
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "NFS"
  nfs: {"server": "nfs.example.org", "path": "/volumes"}
  names: {"section": "Nova"}
