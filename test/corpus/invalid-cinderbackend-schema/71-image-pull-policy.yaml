# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.image.pullPolicy: Unsupported value
# valid: {"spec": {"image": {"pullPolicy": "Never"}}}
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
    repository: "registry.example.org/openstack/cinder"
    tag: "2026.1"
    pullPolicy: "Sometimes"
