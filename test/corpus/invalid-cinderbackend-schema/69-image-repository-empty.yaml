# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.image.repository: should be at least 1 chars long
# expect: spec.image.repository: must be a repository in lower case
# valid: {"spec": {"image": {"repository": "registry.example.org/openstack/cinder", "tag": "2026.1"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: "cinder"
  type: "Driver"
  driver:
    class: "cinder.volume.drivers.netapp.common.NetAppDriver"
  image:
    repository: ""
    tag: "2026.1"
