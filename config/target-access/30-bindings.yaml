# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The account may run pods and read Secrets in this namespace, which must exist. Repeat the RoleBinding for each namespace of Cinders.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: cinder-operator-target-children
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cinder-operator-children
subjects:
- kind: ServiceAccount
  name: cinder-operator-target
  namespace: c5c3-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: cinder-operator-target-cluster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cinder-operator-cluster
subjects:
- kind: ServiceAccount
  name: cinder-operator-target
  namespace: c5c3-system
