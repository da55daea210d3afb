# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base]
nameSuffix: -edge-1
patches:
- patch: |
    apiVersion: cinder.openstack.c5c3.io/v1alpha1
    kind: Cinder
    metadata: {name: cinder, namespace: openstack}
    spec:
      targetClusterRef: {name: edge-1}
- patch: |
    apiVersion: cinder.openstack.c5c3.io/v1alpha1
    kind: CinderBackend
    metadata: {name: volumes, namespace: openstack}
    spec:
      nfs: {server: filer.edge-1.example.org}
