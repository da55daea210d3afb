# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Makes a site from base and from the six values in the site's file. It needs Kustomize 5.1 or kubectl 1.31.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- ../base
- namespace.yaml
- target.yaml # Remove this line if you lack Flux or Cluster API.
patches:
# Rook's monitors have this name on every target. Without Rook, move this patch into each site, with its monitors.
- target: {kind: CinderBackend, name: rbd-a}
  patch: |
    - {op: replace, path: /spec/rbd/monitors, value: [rook-ceph-active-mons.rook-ceph.svc]}
# The values are not applied to the hub.
- patch: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: site
      annotations: {config.kubernetes.io/local-config: "true"}
replacements:
- source: {name: site, fieldPath: data.cluster}
  targets:
  - select: {kind: Cinder}
    fieldPaths: [spec.targetClusterRef.name, spec.region]
  - select: {kind: Cinder}
    fieldPaths: [spec.serviceUser.username]
    options: {delimiter: "-", index: 1} # cinder-CLUSTER
  # Repeat this entry for each further backup target on S3. A target of another type needs another name.
  - select: {kind: CinderBackupBackend, name: s3-backups}
    fieldPaths: [spec.s3.bucket]
    options: {delimiter: "-", index: 99} # appends -CLUSTER
  - select: {kind: Kustomization}
    fieldPaths: [metadata.name, spec.kubeConfig.secretRef.name]
    options: {delimiter: "-", index: -1} # prepends CLUSTER-
- source: {name: site, fieldPath: data.database}
  targets:
  - select: {kind: Cinder}
    fieldPaths: [spec.database.host]
- source: {name: site, fieldPath: data.hostname}
  targets:
  - select: {kind: Cinder}
    fieldPaths: [spec.gateway.hostname]
- source: {name: site, fieldPath: data.cephNetwork}
  targets:
  - select: {kind: CinderBackend, name: rbd-a}
    fieldPaths: [spec.rbd.networks.0]
- source: {name: site, fieldPath: data.secretUUID}
  targets:
  - select: {kind: CinderBackend, name: rbd-a}
    fieldPaths: [spec.rbd.secretUUID]
- source: {name: site, fieldPath: data.namespace}
  targets:
  - select: {kind: Namespace}
    fieldPaths: [metadata.name]
  - select: {}
    reject: [{kind: Namespace}, {kind: Kustomization}]
    fieldPaths: [metadata.namespace]
    options: {create: true}
