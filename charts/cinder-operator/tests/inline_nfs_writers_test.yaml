# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

suite: the policy for inline NFS volumes without a list of namespaces
templates: [inline-nfs-writers.yaml]
tests:
- it: is installed by default
  asserts:
  - hasDocuments: {count: 2}
- it: can be switched off
  set: {inlineNFSPolicy.enabled: false}
  asserts:
  - hasDocuments: {count: 0}
- it: is left out if the hub runs no Cinders
  set: {hubWorkloads: false}
  asserts:
  - hasDocuments: {count: 0}
- it: exempts a namespace that uses such a volume already
  documentIndex: 1
  kubernetesProvider:
    scheme:
      v1/Pod: {gvr: {version: v1, resource: pods}, namespaced: true}
      apps/v1/Deployment: {gvr: {group: apps, version: v1, resource: deployments}, namespaced: true}
      apps/v1/StatefulSet: {gvr: {group: apps, version: v1, resource: statefulsets}, namespaced: true}
      batch/v1/CronJob: {gvr: {group: batch, version: v1, resource: cronjobs}, namespaced: true}
    objects:
    - {apiVersion: v1, kind: Pod, metadata: {name: a, namespace: runners}, spec: {volumes: [{name: v, csi: {driver: nfs.csi.k8s.io}}]}}
    - {apiVersion: v1, kind: Pod, metadata: {name: a, namespace: web}, spec: {volumes: [{name: v, emptyDir: {}}]}}
    - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a, namespace: web}, spec: {template: {spec: {}}}}
    - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a, namespace: web}, spec: {template: {spec: {}}}}
    - apiVersion: batch/v1
      kind: CronJob
      metadata: {name: a, namespace: dumps}
      spec: {jobTemplate: {spec: {template: {spec: {volumes: [{name: v, csi: {driver: nfs.csi.k8s.io}}]}}}}}
  asserts:
  - equal:
      path: spec.matchResources.namespaceSelector.matchExpressions[0].values
      value: [dumps, runners]
