# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: v1
kind: Pod
metadata: {name: keystone, labels: {app: keystone}}
spec:
  nodeName: node-2
  containers:
    - name: keystone
      image: registry.example.org/lab/servers:1
      command: [bash, /start/keystone.sh]
      resources: {requests: {cpu: 200m}}
      startupProbe: {httpGet: {port: 5000, path: /v3}, periodSeconds: 2, failureThreshold: 150}
      volumeMounts: [{name: start, mountPath: /start}]
    - name: memcached
      image: registry.example.org/lab/servers:1
      command: [memcached, --user=nobody]
  volumes: [{name: start, configMap: {name: start}}]
---
apiVersion: v1
kind: Service
metadata: {name: keystone}
spec: {selector: {app: keystone}, ports: [{port: 5000}]}
---
apiVersion: v1
kind: Service
metadata: {name: memcached}
spec: {selector: {app: keystone}, ports: [{port: 11211}]}
---
apiVersion: v1
kind: Secret
metadata: {name: keystone-admin}
stringData: {username: admin, password: admin, projectName: service}
