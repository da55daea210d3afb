# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.image.tag: must start with the OpenStack release of the image, such as 2026.1-vendor; for an image with another tag, also set its digest
# valid: {"spec": {"image": {"tag": "2026.1-v3"}}}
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
    tag: "v3"
