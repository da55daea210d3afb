# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The database, the message bus, the cache and the storage of the sample Cinder in kind. Their data outlives a restart
# of the node, but not the pod. The password is that of config/samples/demo/prerequisites.yaml.
apiVersion: v1
kind: Secret
metadata: {name: cinder-ceph, namespace: openstack}
stringData: {userKey: AQAAAAAAAAAAABAAZGVtb25zdHJhdGlvbi4uLg==}
---
apiVersion: v1
kind: Service
metadata: {name: mariadb, namespace: openstack}
spec: {selector: {app: servers}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Service
metadata: {name: rabbitmq, namespace: openstack}
spec: {selector: {app: servers}, ports: [{port: 5672}]}
---
apiVersion: v1
kind: Service
metadata: {name: memcached, namespace: openstack}
spec: {selector: {app: servers}, ports: [{port: 11211}]}
---
apiVersion: v1
kind: Service
metadata: {name: ceph, namespace: openstack}
spec:
  selector: {app: servers}
  # Ceph's own daemons use this address before the pod is ready.
  publishNotReadyAddresses: true
  ports: [{name: v2, port: 3300}, {name: v1, port: 6789}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: servers, namespace: openstack}
spec:
  selector: {matchLabels: {app: servers}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: servers}}
    spec:
      containers:
      - name: mariadb
        image: cinder-servers:development
        args: [mariadb]
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: cinder-database, key: password}}}]
        resources: {requests: {cpu: 100m}}
        startupProbe: {tcpSocket: {port: 3306}, periodSeconds: 2, failureThreshold: 300}
        volumeMounts: [{name: mariadb, mountPath: /data}]
      - name: rabbitmq
        image: cinder-servers:development
        args: [rabbitmq]
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: cinder-database, key: password}}}]
        resources: {requests: {cpu: 50m}}
        startupProbe: {tcpSocket: {port: 5672}, periodSeconds: 2, failureThreshold: 300}
      - name: memcached
        image: cinder-servers:development
        args: [memcached]
      - name: ceph
        image: cinder-servers:development
        args: [ceph]
        env:
        - {name: POD_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: CINDER_KEY, valueFrom: {secretKeyRef: {name: cinder-ceph, key: userKey}}}
        resources: {requests: {cpu: 50m}}
        startupProbe: {exec: {command: [test, -e, /data/installed]}, periodSeconds: 2, failureThreshold: 300}
        volumeMounts: [{name: ceph, mountPath: /data}]
      volumes:
      - {name: mariadb, emptyDir: {}}
      - {name: ceph, emptyDir: {}}
