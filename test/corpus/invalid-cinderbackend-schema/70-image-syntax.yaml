# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.image.repository: should match '^[a-z0-9]+([._:/-][a-z0-9]+)*$'
# expect: spec.image.repository: must be a repository in lower case
# expect: spec.image.tag: should match '^[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127}$'
# expect: spec.image.tag: must be a tag such as 2026.1
# expect: spec.image.digest: should match '^sha256:[a-f0-9]{64}$'
# expect: spec.image.digest: must be sha256:
# valid: {"spec": {"image": {"repository": "registry.example.org/openstack/cinder", "tag": "2026.1", "digest": null}}}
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
    repository: "Cinder"
    tag: "2026.1+a"
    digest: "sha256:0"
