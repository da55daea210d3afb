# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nfs.additionalExports: must have at most 15 items
# valid: {"spec": {"nfs": {"additionalExports": [{"server": "n", "path": "/0"}, {"server": "n", "path": "/1"}, {"server": "n", "path": "/2"}, {"server": "n", "path": "/3"}, {"server": "n", "path": "/4"}, {"server": "n", "path": "/5"}, {"server": "n", "path": "/6"}, {"server": "n", "path": "/7"}, {"server": "n", "path": "/8"}, {"server": "n", "path": "/9"}, {"server": "n", "path": "/10"}, {"server": "n", "path": "/11"}, {"server": "n", "path": "/12"}, {"server": "n", "path": "/13"}, {"server": "n", "path": "/14"}]}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "NFS"
  nfs: {"server": "nfs.example.org", "path": "/volumes", "additionalExports": [{"server": "n", "path": "/0"}, {"server": "n", "path": "/1"}, {"server": "n", "path": "/2"}, {"server": "n", "path": "/3"}, {"server": "n", "path": "/4"}, {"server": "n", "path": "/5"}, {"server": "n", "path": "/6"}, {"server": "n", "path": "/7"}, {"server": "n", "path": "/8"}, {"server": "n", "path": "/9"}, {"server": "n", "path": "/10"}, {"server": "n", "path": "/11"}, {"server": "n", "path": "/12"}, {"server": "n", "path": "/13"}, {"server": "n", "path": "/14"}, {"server": "n", "path": "/15"}]}
