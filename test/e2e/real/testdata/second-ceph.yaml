# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# A second Ceph cluster, at the address of its pod. It needs the ConfigMap "start" of ceph.yaml.
apiVersion: v1
kind: Pod
metadata: {name: second-ceph}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: ceph
      image: registry.example.org/lab/servers:1
      command: [bash, /start/ceph.sh]
      env:
        - {name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: FSID, value: 0c1de200-0000-4000-8000-000000000002}
      resources: {requests: {cpu: 100m}}
      startupProbe: {exec: {command: [test, -e, /data/installed]}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
      volumeMounts: [{name: start, mountPath: /start}, {name: data, mountPath: /data}]
  volumes:
    - {name: start, configMap: {name: start}}
    - {name: data, csi: {driver: nfs.csi.k8s.io, volumeAttributes: {server: disks, share: /second-ceph}}}
