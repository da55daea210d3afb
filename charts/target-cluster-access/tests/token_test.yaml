# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

suite: the token
templates: [account.yaml]
tests:
- it: does not bring a replaced token back
  set: {externalToken: true}
  asserts:
  - hasDocuments: {count: 1}
  - isKind: {of: ServiceAccount}
