# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

suite: rights of the account
templates: [rbac.yaml]
release:
  name: cinder-operator
  namespace: c5c3-system
tests:
- it: has one ClusterRole for all namespaces
  documentSelector: {path: "$[?(@.kind == 'ClusterRole')].metadata.name", value: cinder-operator}
  asserts:
  - contains:
      path: rules
      content: {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch, delete]}
  - contains:
      path: rules
      content: {apiGroups: [""], resources: [namespaces], resourceNames: [kube-system], verbs: [get]}
- it: has nothing of the whole cluster when it serves one namespace without webhooks and with plain metrics
  set: {watchNamespace: openstack, webhooks.enabled: false, metrics.secure: false}
  asserts:
  - containsDocument: {kind: Role, apiVersion: rbac.authorization.k8s.io/v1, name: cinder-operator, namespace: openstack, any: true}
  - containsDocument: {kind: RoleBinding, apiVersion: rbac.authorization.k8s.io/v1, name: cinder-operator-clusters, namespace: c5c3-clusters, any: true}
  - containsDocument: {kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, any: true}
    not: true
  - containsDocument: {kind: ClusterRoleBinding, apiVersion: rbac.authorization.k8s.io/v1, any: true}
    not: true
- it: has no rights on registrations when target clusters are off
  set: {watchNamespace: openstack, clusters.namespace: ""}
  asserts:
  - containsDocument: {kind: Role, apiVersion: rbac.authorization.k8s.io/v1, name: cinder-operator-clusters, any: true}
    not: true
- it: has rights on rollouts only in the namespace of the registrations
  asserts:
  - containsDocument: {kind: Role, apiVersion: rbac.authorization.k8s.io/v1, name: cinder-operator-rollouts, namespace: c5c3-clusters, any: true}
  - notExists: {path: "rules[?(@.resources[0] == 'cinderrollouts')]"}
    documentSelector: {path: "$[?(@.kind == 'ClusterRole')].metadata.name", value: cinder-operator}
- it: has its rollouts in its own namespace when target clusters are off
  set: {watchNamespace: openstack, clusters.namespace: ""}
  asserts:
  - containsDocument: {kind: Role, apiVersion: rbac.authorization.k8s.io/v1, name: cinder-operator-rollouts, namespace: c5c3-system, any: true}
- it: may keep the certificate of the metrics where there are no webhooks
  set: {webhooks.enabled: false}
  asserts:
  - containsDocument: {kind: Role, apiVersion: rbac.authorization.k8s.io/v1, name: cinder-operator-webhook, namespace: c5c3-system, any: true}
- it: may not write webhook configurations when cert-manager does
  set: {webhooks.certManager: true}
  documentSelector: {path: "$[?(@.kind == 'ClusterRole')].metadata.name", value: cinder-operator-webhook}
  asserts:
  - equal: {path: rules, value: [{apiGroups: [scheduling.k8s.io], resources: [priorityclasses], verbs: [get]}]}
- it: reads no Secret outside the namespace of the registrations when nothing runs on the hub
  set: {hubWorkloads: false}
  asserts:
  - equal:
      path: "rules[?(@.resources[0] == 'namespaces')]"
      value: {apiGroups: [""], resources: [namespaces], resourceNames: [kube-system], verbs: [get]}
    documentSelector: &hub {path: "$[?(@.kind == 'ClusterRole')].metadata.name", value: cinder-operator}
  - notExists: {path: "rules[?(@.resources[0] == 'secrets')]"}
    documentSelector: *hub
  - notExists: {path: "rules[?(@.resources[0] == 'configmaps')]"}
    documentSelector: *hub
  - notExists: {path: "rules[?(@.apiGroups[0] == 'apps')]"}
    documentSelector: *hub
  - containsDocument: {kind: Role, apiVersion: rbac.authorization.k8s.io/v1, name: cinder-operator-clusters, namespace: c5c3-clusters, any: true}
- it: has no rights to workloads of its one namespace when nothing runs on the hub
  set: {hubWorkloads: false, watchNamespace: openstack, webhooks.enabled: false}
  documentSelector: {path: "$[?(@.kind == 'Role')].metadata.name", value: cinder-operator}
  asserts:
  - equal: {path: metadata.namespace, value: openstack}
  - notExists: {path: "rules[?(@.apiGroups[0] == 'apps')]"}
- it: keeps the rights to what runs on the hub after an upgrade that reuses values from before hubWorkloads
  set: {hubWorkloads: null}
  documentSelector: {path: "$[?(@.kind == 'ClusterRole')].metadata.name", value: cinder-operator}
  asserts:
  - contains:
      path: rules
      content: {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch, delete]}
