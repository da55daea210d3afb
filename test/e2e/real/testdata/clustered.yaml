# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Three members of Galera and three brokers, in place of the servers of unmanaged.yaml. A pod is in its Service while it has the label serves.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mariadb}
spec:
  replicas: 3
  serviceName: mariadb-peers
  selector: {matchLabels: {app: mariadb}}
  template:
    metadata: {labels: {app: mariadb, serves: "true"}}
    spec:
      nodeName: node-2
      containers:
        - name: mariadb
          image: registry.example.org/lab/node:1
          command: [setpriv, --reuid=mysql, bash, /start/galera.sh]
          env:
            - {name: MARIADB_ROOT_PASSWORD, value: root}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          resources: {requests: {cpu: 100m}}
          readinessProbe:
            # A member that lags behind a lock is Desynced. It must stay in the Service, because it can be the only one there.
            exec: {command: [sh, -c, "mariadb --user=root --password=root --execute 'SHOW STATUS LIKE \"wsrep_local_state_comment\"' | grep -qE 'Synced|Desynced'"]}
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 1
          volumeMounts: [{name: start, mountPath: /start}, {name: run, mountPath: /run/mysqld}, {name: data, mountPath: /var/lib/mysql}]
      volumes: [{name: start, configMap: {name: start}}, {name: run, emptyDir: {}}, {name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: mariadb-peers}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: mariadb}}
---
apiVersion: v1
kind: Service
metadata: {name: mariadb}
spec: {selector: {app: mariadb, serves: "true"}, ports: [{port: 3306}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rabbitmq-server}
spec:
  replicas: 3
  serviceName: rabbitmq-peers
  podManagementPolicy: Parallel # a new broker waits for its peers
  selector: {matchLabels: {app: rabbitmq}}
  template:
    metadata: {labels: {app: rabbitmq, serves: "true"}}
    spec:
      nodeName: node-2
      dnsConfig: {searches: [rabbitmq-peers.openstack.svc.cluster.local]}
      containers:
        - name: rabbitmq
          image: registry.example.org/lab/node:1
          command: [setpriv, --reuid=rabbitmq, bash, /start/rabbitmq-cluster.sh]
          env: [{name: HOME, value: /var/lib/rabbitmq}]
          resources: {requests: {cpu: 100m}}
          readinessProbe: {tcpSocket: {port: 5672}, periodSeconds: 3}
          volumeMounts: [{name: start, mountPath: /start}, {name: data, mountPath: /var/lib/rabbitmq}]
      volumes: [{name: start, configMap: {name: start}}, {name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: rabbitmq-peers}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: rabbitmq}}
---
apiVersion: v1
kind: Service
metadata: {name: rabbitmq}
spec: {selector: {app: rabbitmq, serves: "true"}, ports: [{port: 5672}]}
