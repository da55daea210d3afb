# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Each site adds a suffix to the names. With this, Kustomize adds it to spec.cinderRef.name and to the backends of the volume types, too.
nameReference:
- group: cinder.openstack.c5c3.io
  kind: Cinder
  fieldSpecs:
  - {group: cinder.openstack.c5c3.io, path: spec/cinderRef/name}
- group: cinder.openstack.c5c3.io
  kind: CinderBackend
  fieldSpecs:
  - {group: cinder.openstack.c5c3.io, kind: Cinder, path: spec/volumeTypes/backend}
