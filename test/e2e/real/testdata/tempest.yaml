# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The pod in which the tests run start/tempest.sh.
apiVersion: v1
kind: Pod
metadata: {name: tempest}
spec:
  nodeName: node-3
  terminationGracePeriodSeconds: 1
  containers:
    - name: tempest
      image: registry.example.org/lab/tempest:1
      resources: {requests: {cpu: 100m}}
      volumeMounts: [{name: start, mountPath: /start}]
  volumes: [{name: start, configMap: {name: start}}]
