# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The Lease that one replica holds while it acts. The name of an object that is being created is not known to the
# authorizer, so create cannot be limited to it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: cinder-operator-leader-election
  namespace: c5c3-system
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [cinder-operator.c5c3.io]
  verbs: [get, update]
# A new leader records an event in the core API group.
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: cinder-operator-leader-election
  namespace: c5c3-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: cinder-operator-leader-election
subjects:
- kind: ServiceAccount
  name: cinder-operator
  namespace: c5c3-system
