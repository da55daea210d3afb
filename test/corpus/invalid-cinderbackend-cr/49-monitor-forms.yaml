# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.monitors: Ceph cannot read host names beside addresses in its printed form; use one of the two forms
# rule: monitor-forms
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "RBD"
  rbd: {"pool": "volumes", "user": "cinder", "monitors": ["mon.example.org", "v2:192.0.2.1:3300/0"], "networks": ["10.20.0.0/16"], "keySecretRef": {"name": "ceph"}}
