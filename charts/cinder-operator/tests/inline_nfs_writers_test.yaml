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
