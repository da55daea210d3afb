# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The managed servers of a Cinder. All run on node-2, so that a test can drain node-3. Debian's packages have no
# entry point for containers, so each server starts with a script of the ConfigMap "start".
apiVersion: v1
kind: PersistentVolume
metadata: {name: mariadb}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  claimRef: {namespace: openstack, name: storage-mariadb-0}
  hostPath: {path: /run/volumes/mariadb}
---
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata: {name: mariadb}
spec:
  image: registry.example.org/lab/node:1
  command: [bash, /start/mariadb.sh]
  nodeSelector: {kubernetes.io/hostname: node-2}
  rootPasswordSecretKeyRef: {name: mariadb-root, key: password}
  storage: {size: 1Gi}
  tls: {enabled: false}
  startupProbe: {initialDelaySeconds: 1, periodSeconds: 2, failureThreshold: 100}
  readinessProbe: {initialDelaySeconds: 1}
  volumeMounts: [{name: start, mountPath: /start}, {name: run, mountPath: /run/mysqld}]
  volumes: [{name: start, configMap: {name: start}}, {name: run, emptyDir: {}}]
---
apiVersion: v1
kind: Secret
metadata: {name: mariadb-root}
stringData: {password: root}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: rabbitmq}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  claimRef: {namespace: openstack, name: persistence-rabbitmq-server-0}
  hostPath: {path: /run/volumes/rabbitmq}
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: rabbitmq}
spec:
  image: registry.example.org/lab/node:1
  delayStartSeconds: 0
  terminationGracePeriodSeconds: 10
  resources: {requests: {cpu: 200m}}
  override:
    statefulSet:
      spec:
        template:
          spec:
            nodeSelector: {kubernetes.io/hostname: node-2}
            containers:
              - name: rabbitmq
                command: [rabbitmq-server]
                env:
                  - {name: PATH, value: "/usr/lib/rabbitmq/bin:/usr/bin"}
                  - {name: HOME, value: /var/lib/rabbitmq}
                  - {name: LANG, value: C.UTF-8}
                  - {name: RABBITMQ_LOGS, value: "-"}
                  - {name: RABBITMQ_LOG_BASE, value: /tmp}
---
# This Secret is the source of the passwords. External Secrets copies them into the Secrets that the Cinder names.
apiVersion: v1
kind: Secret
metadata: {name: passwords}
stringData: {database: first, keystone: first}
---
apiVersion: external-secrets.io/v1
kind: ClusterSecretStore
metadata: {name: lab}
spec:
  provider:
    kubernetes:
      remoteNamespace: openstack
      auth: {serviceAccount: {name: lab, namespace: kube-system}}
      server: {caProvider: {type: ConfigMap, name: kube-root-ca.crt, namespace: kube-system, key: ca.crt}}
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: cinder-database}
spec:
  secretStoreRef: {kind: ClusterSecretStore, name: lab}
  data: [{secretKey: password, remoteRef: {key: passwords, property: database}}]
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: cinder-keystone}
spec:
  secretStoreRef: {kind: ClusterSecretStore, name: lab}
  data: [{secretKey: password, remoteRef: {key: passwords, property: keystone}}]
