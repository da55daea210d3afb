# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Ceph's object gateway runs beside Ceph. The ConfigMap "start" has its script.
apiVersion: apps/v1
kind: Deployment
metadata: {name: radosgw}
spec:
  selector: {matchLabels: {app: radosgw}}
  template:
    metadata: {labels: {app: radosgw}}
    spec:
      nodeSelector: {lab/ceph: "true"}
      terminationGracePeriodSeconds: 1
      containers:
        - name: radosgw
          image: registry.example.org/lab/radosgw:1
          command: [bash, /start/radosgw.sh]
          env:
            - {name: CEPH_MONITOR, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            - {name: CEPH_KEY, valueFrom: {secretKeyRef: {name: radosgw, key: userKey}}}
            - {name: KEYSTONE_URL, value: "http://keystone.openstack.svc:5000"}
          resources: {requests: {cpu: 100m}}
          startupProbe: {tcpSocket: {port: 443}, periodSeconds: 2, failureThreshold: 150}
          volumeMounts: [{name: start, mountPath: /start}, {name: tls, mountPath: /tls}]
      volumes: [{name: start, configMap: {name: start}}, {name: tls, secret: {secretName: radosgw}}]
---
apiVersion: v1
kind: Service
metadata: {name: radosgw}
spec: {selector: {app: radosgw}, ports: [{port: 443}]}
