# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.names.host: must be the part of the host before the @
# expect: spec.names.section: must be the part of the host between
# expect: spec.names.cluster: must be the part of the cluster
# expect: spec.names.volumeBackendName: must consist of
# expect: spec.availabilityZone: must be one zone
# only: create
# valid: {"spec": {"names": {"host": "rbd:volumes", "section": "Ceph_SSD", "cluster": "ceph", "volumeBackendName": "Fast SSD"}, "availabilityZone": "az1"}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "RBD"
  rbd: {"pool": "volumes", "user": "cinder", "monitors": ["ceph-mon-a.example.org"], "networks": ["10.20.0.0/16"], "keySecretRef": {"name": "ceph"}}
  names: {"host": "rbd:volumes@ssd", "section": "ssd#pool", "cluster": "ceph@ssd", "volumeBackendName": "$host"}
  availabilityZone: "az1,az2"
