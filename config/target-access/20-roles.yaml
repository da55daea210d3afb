# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# What the operator does on a cluster that children live on: on every target, and on the hub for the Cinders that name
# no target. The rules stand nowhere else.
#
# cinder-operator-children holds what has a namespace. It is bound for the whole cluster, or by one RoleBinding in each
# namespace that the registration lists.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cinder-operator-children
rules:
# Children. A server-side apply of an object that does not exist needs create beside patch.
- apiGroups: [""]
  resources: [configmaps, secrets, services]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [autoscaling.k8s.io]
  resources: [verticalpodautoscalers]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [batch]
  resources: [cronjobs, jobs]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [gateway.networking.k8s.io]
  resources: [backendtlspolicies]
  verbs: [get, create, patch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [k8s.mariadb.com]
  resources: [databases, grants, users]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
# A revision is kept while a ReplicaSet with pods names it.
- apiGroups: [apps]
  resources: [replicasets]
  verbs: [list]
# The exit code of an upgrade's check is read off its Job's pod, once. Why a workload or a Job lacks its pods stands in
# their status and in events, which are read while it waits. Neither is ever watched.
- apiGroups: [""]
  resources: [events, pods]
  verbs: [list]
# The health probe of an API goes through the API server.
- apiGroups: [""]
  resources: [services/proxy]
  verbs: [get]
# The operator reads the state of the database, broker, cache and secret store that a Cinder names.
# An ExternalSecret explains why its Secret is missing.
- apiGroups: [external-secrets.io]
  resources: [externalsecrets, secretstores]
  verbs: [get, list, watch]
- apiGroups: [k8s.mariadb.com]
  resources: [mariadbs]
  verbs: [get, list, watch]
- apiGroups: [memcached.c5c3.io]
  resources: [memcacheds]
  verbs: [get, list, watch]
- apiGroups: [rabbitmq.com]
  resources: [rabbitmqclusters]
  verbs: [get, list, watch]
---
# cinder-operator-cluster holds what has no namespace, and is bound for the whole cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cinder-operator-cluster
rules:
# The UID of kube-system is the cluster's identity.
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [kube-system]
  verbs: [get]
# Secret stores that all namespaces share.
- apiGroups: [external-secrets.io]
  resources: [clustersecretstores]
  verbs: [get, list, watch]
# A NetworkPolicy admits the API servers, through which the health probe comes.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  resourceNames: [kubernetes]
  verbs: [get]
# While a pod with an NFS export does not start, the operator looks whether the cluster can mount one.
- apiGroups: [storage.k8s.io]
  resources: [csidrivers]
  resourceNames: [nfs.csi.k8s.io]
  verbs: [get]
