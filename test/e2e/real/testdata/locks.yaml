# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Both servers need TLS and a client certificate. They lose their data with the pod.
apiVersion: v1
kind: Pod
metadata: {name: locks, labels: {app: locks}}
spec:
  nodeName: node-2
  terminationGracePeriodSeconds: 1
  containers:
    - name: etcd
      image: registry.example.org/lab/locks:1
      command: [etcd, --data-dir=/tmp/etcd, "--listen-client-urls=https://0.0.0.0:2379", "--advertise-client-urls=https://locks.openstack.svc:2379"]
      args: [--client-cert-auth, --trusted-ca-file=/tls/ca.crt, --cert-file=/tls/tls.crt, --key-file=/tls/tls.key]
      resources: {requests: {cpu: 200m}}
      volumeMounts: [{name: tls, mountPath: /tls}]
    - name: valkey
      image: registry.example.org/lab/locks:1
      command: [valkey-server, --port, "0", --tls-port, "6379", --requirepass, "p@ss$w%rd"]
      args: [--tls-ca-cert-file, /tls/ca.crt, --tls-cert-file, /tls/tls.crt, --tls-key-file, /tls/tls.key]
      volumeMounts: [{name: tls, mountPath: /tls}]
  volumes: [{name: tls, secret: {secretName: locks-tls}}]
---
apiVersion: v1
kind: Service
metadata: {name: locks}
spec: {selector: {app: locks}, ports: [{name: etcd, port: 2379}, {name: valkey, port: 6379}]}
---
apiVersion: v1
kind: Secret
metadata: {name: locks}
stringData:
  backend_url: etcd3+https://locks.openstack.svc:2379
  valkey: redis://:p@ss$w%rd@locks.openstack.svc:6379
