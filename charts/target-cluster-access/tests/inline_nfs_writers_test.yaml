# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

suite: the policy for inline NFS volumes without a list of namespaces
templates: [inline-nfs-writers.yaml]
tests:
- it: is installed for all namespaces
  set: {namespaces: ["*"]}
  asserts:
  - hasDocuments: {count: 2}
- it: can be switched off
  set: {namespaces: ["*"], inlineNFSPolicy.enabled: false}
  asserts:
  - hasDocuments: {count: 0}
- it: is left out if namespaces are listed
  asserts:
  - hasDocuments: {count: 0}
