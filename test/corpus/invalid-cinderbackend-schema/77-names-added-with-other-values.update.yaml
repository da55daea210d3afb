# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.names.host: cannot be changed
# expect: spec.names.section: cannot be changed
# expect: spec.names.volumeBackendName: cannot be changed
# valid: {"spec": {"names": {"host": "cinder", "section": "storage", "volumeBackendName": "storage"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "RBD"
  rbd: {"pool": "volumes", "user": "cinder", "monitors": ["ceph-mon-a.example.org"], "networks": ["10.20.0.0/16"], "keySecretRef": {"name": "ceph"}}
  names: {"host": "rbd:volumes", "section": "Ceph_SSD", "volumeBackendName": "SSD"}
