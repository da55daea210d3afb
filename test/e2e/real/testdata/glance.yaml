# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Glance, for Tempest and for servers.
apiVersion: v1
kind: Pod
metadata: {name: glance, labels: {app: glance}}
spec:
  nodeName: node-2
  terminationGracePeriodSeconds: 1
  containers:
    - name: glance
      image: registry.example.org/lab/glance:1
      command: [bash, /start/glance.sh]
      env:
        - {name: CEPH_MONITOR, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
        - {name: CEPH_KEY, valueFrom: {secretKeyRef: {name: ceph-glance, key: userKey}}}
      resources: {requests: {cpu: 100m}}
      startupProbe: {httpGet: {port: 9292, path: /healthcheck}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
      volumeMounts: [{name: start, mountPath: /start}]
  volumes: [{name: start, configMap: {name: start}}]
---
apiVersion: v1
kind: Service
metadata: {name: glance}
spec: {selector: {app: glance}, ports: [{port: 9292}]}
