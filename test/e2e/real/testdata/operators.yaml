# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# DNS, RabbitMQ's cluster operator and External Secrets. They share an account that may do everything.
apiVersion: v1
kind: ServiceAccount
metadata: {name: lab, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: lab}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: lab, namespace: kube-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: coredns, namespace: kube-system}
data:
  Corefile: |
    . {
      kubernetes cluster.local in-addr.arpa
    }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: coredns, namespace: kube-system}
spec:
  selector: {matchLabels: {app: coredns}}
  template:
    metadata: {labels: {app: coredns}}
    spec:
      serviceAccountName: lab
      hostNetwork: true # pods send their queries to their node
      securityContext: {runAsUser: 0}
      containers:
        - name: coredns
          image: registry.example.org/lab/coredns:1
          args: [-conf, /etc/coredns/Corefile]
          volumeMounts: [{name: config, mountPath: /etc/coredns}]
      volumes: [{name: config, configMap: {name: coredns}}]
---
apiVersion: v1
kind: Pod
metadata: {name: operators, namespace: kube-system}
spec:
  serviceAccountName: lab
  nodeName: node-2
  containers:
    - name: rabbitmq
      image: registry.example.org/lab/rabbitmq-operator:1
      env: [{name: OPERATOR_NAMESPACE, value: kube-system}]
    - name: external-secrets
      image: registry.example.org/lab/external-secrets:1
