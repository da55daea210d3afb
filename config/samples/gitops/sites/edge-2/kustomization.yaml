# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base]
nameSuffix: -edge-2
patches:
- patch: |
    apiVersion: cinder.openstack.c5c3.io/v1alpha1
    kind: Cinder
    metadata: {name: cinder, namespace: openstack}
    spec:
      targetClusterRef: {name: edge-2}
      # maintenance:
      #   windows: [{schedule: "0 2 * * 6", duration: 4h, timeZone: Europe/Berlin}]
- patch: |
    apiVersion: cinder.openstack.c5c3.io/v1alpha1
    kind: CinderBackend
    metadata: {name: volumes, namespace: openstack}
    spec:
      nfs: {server: filer.edge-2.example.org}
