# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# A MariaDB and a RabbitMQ that take only TLS, and a Gateway.
apiVersion: v1
kind: Secret
metadata: {name: secure}
stringData:
  username: cinder
  password: Zq7database
  transport_url: rabbit://cinder:Zq7broker@secure.openstack.svc:5671/cinder
  init.sql: |
    CREATE DATABASE cinder CHARACTER SET utf8mb3;
    GRANT ALL ON cinder.* TO cinder IDENTIFIED BY 'Zq7database' REQUIRE X509;
  rabbitmq.conf: |
    default_user = cinder
    default_pass = Zq7broker
    default_vhost = cinder
    listeners.tcp = none
    listeners.ssl.default = 5671
    ssl_options.certfile = /tls/tls.crt
    ssl_options.keyfile = /tls/tls.key
---
apiVersion: v1
kind: Pod
metadata: {name: secure, labels: {app: secure}}
spec:
  nodeName: node-2
  containers:
    - name: mariadb
      image: registry.example.org/lab/node:1
      command:
        - sh
        - -ec
        - |
          install -d -o mysql /run/mysqld
          mariadb-install-db --user=mysql --datadir=/data/mysql
          exec mariadbd --user=mysql --datadir=/data/mysql --bind-address=0.0.0.0 --skip-name-resolve --init-file=/settings/init.sql \
            --ssl-ca=/tls/ca.crt --ssl-cert=/tls/tls.crt --ssl-key=/tls/tls.key
      resources: {requests: {cpu: 200m}}
      startupProbe: {tcpSocket: {port: 3306}, periodSeconds: 2, failureThreshold: 150}
      volumeMounts: [{name: settings, mountPath: /settings}, {name: tls, mountPath: /tls}, {name: data, mountPath: /data}]
    - name: rabbitmq
      image: registry.example.org/lab/node:1
      command: [rabbitmq-server]
      env: [{name: RABBITMQ_CONFIG_FILE, value: /settings/rabbitmq.conf}]
      resources: {requests: {cpu: 200m}}
      startupProbe: {tcpSocket: {port: 5671}, periodSeconds: 2, failureThreshold: 150}
      volumeMounts: [{name: settings, mountPath: /settings}, {name: tls, mountPath: /tls}]
  volumes: [{name: settings, secret: {secretName: secure}}, {name: tls, secret: {secretName: secure-tls}}, {name: data, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Service
metadata: {name: secure}
spec: {selector: {app: secure}, ports: [{name: mariadb, port: 3306}, {name: rabbitmq, port: 5671}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: traefik}
spec: {controllerName: traefik.io/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec:
  gatewayClassName: traefik
  listeners: [{name: https, port: 8443, protocol: HTTPS, tls: {certificateRefs: [{name: secure-tls}]}}]
