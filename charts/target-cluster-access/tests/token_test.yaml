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
- it: creates no account for a user
  set: {user: "c5c3.io:cinder-operator"}
  asserts:
  - hasDocuments: {count: 0}
---
suite: a user
templates: [roles.yaml]
tests:
- it: gets the roles in place of the account
  set: {user: "https://hub.example.org#hub"}
  documentSelector: {path: kind, value: RoleBinding}
  asserts:
  - equal:
      path: subjects
      value: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "https://hub.example.org#hub"}]
