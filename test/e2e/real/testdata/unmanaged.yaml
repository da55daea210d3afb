# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The servers of servers.yaml under the same names, without their operators.
apiVersion: v1
kind: Pod
metadata: {name: mariadb-0, labels: {app: mariadb}}
spec:
  nodeName: node-2
  containers:
    - name: mariadb
      image: registry.example.org/lab/node:1
      command: [setpriv, --reuid=mysql, bash, /start/mariadb.sh]
      env: [{name: MARIADB_ROOT_PASSWORD, value: root}]
      resources: {requests: {cpu: 200m}}
      startupProbe: {tcpSocket: {port: 3306}, periodSeconds: 2, failureThreshold: 150}
      volumeMounts: [{name: start, mountPath: /start}, {name: run, mountPath: /run/mysqld}, {name: data, mountPath: /var/lib/mysql}]
  volumes: [{name: start, configMap: {name: start}}, {name: run, emptyDir: {}}, {name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: mariadb}
spec: {selector: {app: mariadb}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Pod
metadata: {name: rabbitmq-server-0, labels: {app: rabbitmq}}
spec:
  nodeName: node-2
  containers:
    - name: rabbitmq
      image: registry.example.org/lab/node:1
      command: [rabbitmq-server]
      resources: {requests: {cpu: 200m}}
      startupProbe: {tcpSocket: {port: 5672}, periodSeconds: 2, failureThreshold: 150}
---
apiVersion: v1
kind: Service
metadata: {name: rabbitmq}
spec: {selector: {app: rabbitmq}, ports: [{port: 5672}]}
---
apiVersion: v1
kind: Secret
metadata: {name: cinder-keystone}
stringData: {password: first}
