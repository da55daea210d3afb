# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: v1
kind: Pod
metadata: {name: old-cinder, labels: {app: old-cinder}}
spec:
  nodeName: node-3
  terminationGracePeriodSeconds: 1
  containers:
    - name: cinder
      image: registry.example.org/openstack/cinder:2025.1
      imagePullPolicy: IfNotPresent
      command: [bash, /start/old-cinder.sh]
      env:
        - {name: CEPH_MONITOR, value: 198.18.0.102}
        - {name: VOLUMES_KEY, valueFrom: {secretKeyRef: {name: ceph-volumes, key: userKey}}}
        - {name: BACKUPS_KEY, valueFrom: {secretKeyRef: {name: ceph-backups, key: userKey}}}
      securityContext: {privileged: true} # the backup service starts privsep
      resources: {requests: {cpu: 200m}}
      volumeMounts: [{name: start, mountPath: /start}]
  volumes: [{name: start, configMap: {name: start}}]
---
apiVersion: v1
kind: Service
metadata: {name: old-cinder}
spec: {selector: {app: old-cinder}, ports: [{port: 8776}]}
