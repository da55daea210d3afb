# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.monitors: [v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0] is not permitted.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "RBD"
  rbd: {"pool": "volumes", "user": "cinder", "monitors": ["[v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0]"], "networks": ["10.20.0.0/16"], "keySecretRef": {"name": "ceph"}}
