# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Ceph runs on the node with the label lab/ceph. The ConfigMap "start" has its script.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ceph}
spec:
  selector: {matchLabels: {app: ceph}}
  template:
    metadata: {labels: {app: ceph}}
    spec:
      nodeSelector: {lab/ceph: "true"}
      hostNetwork: true # a monitor keeps its address
      terminationGracePeriodSeconds: 1
      containers:
        - name: ceph
          image: registry.example.org/lab/servers:1
          command: [bash, /start/ceph.sh]
          env: [{name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]
          resources: {requests: {cpu: 200m}}
          startupProbe: {exec: {command: [test, -e, /data/installed]}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
          volumeMounts: [{name: start, mountPath: /start}, {name: data, mountPath: /data}]
      volumes:
        - {name: start, configMap: {name: start}}
        - {name: data, csi: {driver: nfs.csi.k8s.io, volumeAttributes: {server: disks, share: /ceph}}}
