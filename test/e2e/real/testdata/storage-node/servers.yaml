# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: v1
kind: Pod
metadata: {name: nfs-server}
spec:
  nodeName: node-2
  hostPID: true # the test runs commands on the node through this pod
  containers:
    - name: nfs-server
      image: registry.example.org/lab/storage-node:1
      command: [bash, /start/nfs-server.sh, serve]
      securityContext: {privileged: true}
      resources: {requests: {cpu: 100m}}
      startupProbe: {tcpSocket: {port: 2049}, periodSeconds: 2, failureThreshold: 150}
      volumeMounts: [{name: start, mountPath: /start}]
  volumes: [{name: start, configMap: {name: start}}]
---
apiVersion: v1
kind: Pod
metadata: {name: glance}
spec:
  nodeName: node-1
  containers:
    - name: glance
      image: registry.example.org/lab/glance:1
      command: [bash, /start/glance.sh]
      resources: {requests: {cpu: 100m}}
      startupProbe: {httpGet: {port: 9292, path: /healthcheck}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
      volumeMounts: [{name: start, mountPath: /start}]
  volumes: [{name: start, configMap: {name: start}}]
