# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

suite: the policy for inline NFS volumes
templates: [inline-nfs-policy.yaml]
tests:
- it: is installed by default
  documentIndex: 0
  asserts:
  - equal: {path: "spec.matchConstraints.namespaceSelector.matchExpressions[0].values", value: [openstack]}
- it: can be switched off
  set: {inlineNFSPolicy.enabled: false}
  asserts:
  - hasDocuments: {count: 0}
- it: is left out if no namespace is listed
  set: {namespaces: ["*"]}
  asserts:
  - hasDocuments: {count: 0}
