# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Nova with its hypervisor, and Barbican. The Secret "connect-nova" has the parts of docs/openstack/connect-nova.md.
apiVersion: v1
kind: Pod
metadata: {name: compute, labels: {app: compute}}
spec:
  nodeName: node-2
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers:
    - name: nova
      image: registry.example.org/lab/compute:1
      command: [bash, /start/compute.sh]
      env: [{name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
      securityContext: {privileged: true}
      resources: {requests: {cpu: 200m}}
      startupProbe: {exec: {command: [test, -e, /run/started]}, periodSeconds: 3, timeoutSeconds: 5, failureThreshold: 300}
      volumeMounts:
        - {name: start, mountPath: /start}
        - {name: page, mountPath: /page}
        - {name: exports, mountPath: /exports}
  volumes:
    - {name: start, configMap: {name: start}}
    - {name: page, secret: {secretName: connect-nova}}
    - {name: exports, csi: {driver: nfs.csi.k8s.io, volumeAttributes: {server: nfs.example.org, share: /}}}
---
apiVersion: v1
kind: Service
metadata: {name: compute}
spec:
  selector: {app: compute}
  publishNotReadyAddresses: true # the services call each other while they start
  ports:
    - {name: nova, port: 8774}
    - {name: placement, port: 8778}
    - {name: barbican, port: 9311}
    - {name: neutron, port: 9696}
