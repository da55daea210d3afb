# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

suite: Deployment
templates: [deployment.yaml]
release:
  name: cinder-operator
  namespace: c5c3-system
tests:
- it: runs two elected replicas with webhooks by default
  asserts:
  - equal: {path: spec.replicas, value: 2}
  - equal:
      path: spec.template.spec.containers[0].args
      value:
      - --leader-elect
      - --zap-log-level=info
      - --clusters-namespace=c5c3-clusters
      - --metrics-bind-address=:8443
      - --health-probe-bind-address=:8081
      - --webhook-bind-address=:9443
      - --webhook-name=cinder-operator
- it: opens registrations without a list only on request
  set: {clusters.requireAllowedNamespaces: false}
  asserts:
  - contains: {path: "spec.template.spec.containers[0].args", content: --require-allowed-namespaces=false}
- it: serves plain metrics on another port when they are not to be protected
  set: {metrics.secure: false}
  asserts:
  - contains: {path: "spec.template.spec.containers[0].args", content: --metrics-bind-address=:8080}
  - contains: {path: "spec.template.spec.containers[0].args", content: --metrics-secure=false}
  - contains: {path: "spec.template.spec.containers[0].ports", content: {name: metrics, containerPort: 8080}}
- it: names the Secret of the certificate where there are no webhooks
  set: {webhooks.enabled: false}
  asserts:
  - contains: {path: "spec.template.spec.containers[0].args", content: --webhook-name=cinder-operator}
- it: takes the image of the chart's version
  chart: {appVersion: v9.9.9}
  asserts:
  - equal: {path: "spec.template.spec.containers[0].image", value: "registry.example.org/c5c3/cinder-operator:v9.9.9"}
- it: prefers a digest to a tag
  set:
    image.tag: v1
    image.digest: sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  asserts:
  - equal:
      path: spec.template.spec.containers[0].image
      value: registry.example.org/c5c3/cinder-operator@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
- it: hands over what limits the operator to a namespace
  set: {watchNamespace: openstack, hubID: hub-1, clusters.namespace: ""}
  asserts:
  - contains: {path: "spec.template.spec.containers[0].args", content: --namespace=openstack}
  - contains: {path: "spec.template.spec.containers[0].args", content: --hub-id=hub-1}
  - contains: {path: "spec.template.spec.containers[0].args", content: --clusters-namespace=}
- it: hands over that nothing runs on the hub
  set: {hubWorkloads: false}
  asserts:
  - contains: {path: "spec.template.spec.containers[0].args", content: --hub-workloads=false}
- it: refuses an operator that could run no Cinder anywhere
  set: {hubWorkloads: false, clusters.namespace: ""}
  asserts:
  - failedTemplate: {errorPattern: "leave no cluster that a Cinder could run on"}
- it: refuses profiles without authentication
  set: {metrics.secure: false, extraArgs: [--profiling]}
  asserts:
  - failedTemplate: {errorPattern: "needs metrics.secure=true"}
- it: looks the hub's identity up when the operator may not read it
  set: {watchNamespace: openstack}
  kubernetesProvider:
    scheme:
      "v1/Namespace": {gvr: {version: v1, resource: namespaces}, namespaced: false}
    objects:
    - {kind: Namespace, apiVersion: v1, metadata: {name: kube-system, uid: 1b8f}}
  asserts:
  - contains: {path: "spec.template.spec.containers[0].args", content: --hub-id=1b8f}
- it: says what to do when the identity cannot be looked up
  set: {watchNamespace: openstack}
  asserts:
  - failedTemplate: {errorPattern: "Set hubID to the output of: kubectl get namespace kube-system"}
- it: leaves the certificate to cert-manager
  set: {webhooks.certManager: true}
  asserts:
  - contains: {path: "spec.template.spec.containers[0].args", content: --webhook-rotate-certificates=false}
- it: serves no webhooks when they are off
  set: {webhooks.enabled: false}
  asserts:
  - notContains: {path: "spec.template.spec.containers[0].args", content: --webhook-bind-address=:9443}
  - notContains: {path: "spec.template.spec.containers[0].ports", content: {name: webhook, containerPort: 9443}}
- it: answers the API server until that has heard that the pod ends
  asserts:
  - equal: {path: "spec.template.spec.containers[0].lifecycle.preStop.sleep.seconds", value: 5}
- it: tells the operator how much memory it may use
  asserts:
  - equal:
      path: spec.template.spec.containers[0].env
      value: [{name: MEMORY_LIMIT, valueFrom: {resourceFieldRef: {resource: limits.memory}}}]
