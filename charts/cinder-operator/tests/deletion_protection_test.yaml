# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

suite: deletion protection
templates: [deletion-protection.yaml]
release:
  name: a
  namespace: b
tests:
- it: has five policies with their bindings by default, which outlive the release
  asserts:
  - hasDocuments: {count: 10}
  - matchRegex: {path: metadata.name, pattern: '^a-cinder-operator-protect-[a-z]+\.b$'}
  - equal: {path: metadata.annotations, value: {helm.sh/resource-policy: keep}}
- it: has them after an upgrade that reuses older values
  set: {deletionProtection: null}
  asserts:
  - hasDocuments: {count: 10}
- it: protects the namespace that the operator serves
  set: {watchNamespace: openstack, hubID: hub}
  documentSelector: {path: kind, value: ValidatingAdmissionPolicy, matchMany: true}
  asserts:
  - equal: {path: spec.matchConstraints.namespaceSelector.matchLabels, value: {kubernetes.io/metadata.name: openstack}}
- it: has none in a release that needs no rights on the whole cluster
  set: {watchNamespace: openstack, hubID: hub, webhooks.enabled: false, metrics.secure: false}
  asserts:
  - hasDocuments: {count: 0}
- it: has them in such a release on request
  set: {watchNamespace: openstack, hubID: hub, webhooks.enabled: false, metrics.secure: false, deletionProtection.enabled: true}
  asserts:
  - hasDocuments: {count: 10}
- it: can be switched off
  set: {deletionProtection.enabled: false}
  asserts:
  - hasDocuments: {count: 0}
