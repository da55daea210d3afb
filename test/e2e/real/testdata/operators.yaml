# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# RabbitMQ's cluster operator and External Secrets, with the account of dns.yaml.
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
