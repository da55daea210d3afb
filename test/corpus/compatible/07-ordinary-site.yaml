# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
spec:
  openStackRelease: "2026.1"
  image:
    repository: registry.example.org/openstack/cinder
    tag: "2026.1"
  imagePullSecrets:
  - name: registry-login
  serviceAccountName: cinder
  userAndGroupIDs: FromCluster
  podLabels:
    app.kubernetes.io/part-of: openstack
  podAnnotations:
    example.org/owner: Storage team, second floor
  deletionProtection: true
  corrections: {}
  maintenance:
    windows:
    - {schedule: "0 2 * * 6", duration: 4h, timeZone: Europe/Berlin}
    waitForIdle: 2h
  database:
    clusterRef:
      name: mariadb
    database: cinder
    secretRef:
      name: cinder-db
    burstConnections: 0
    deletionPolicy: Retain
  cache:
    clusterRef:
      name: memcached
  messaging:
    clusterRef:
      name: rabbitmq
    replicas: 3
  api:
    deployment:
      podLabels:
        example.org/tier: front
      podAnnotations:
        sidecar.example.org/inject: "true"
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            example.org/tier: front
  volume:
    imageConversion:
      size: 200Gi
      storageClassName: local-ssd
  reporter:
    enabled: true
    resources:
      limits:
        cpu: 500m
      requests:
        cpu: 20m
  jobs:
    podLabels:
      sidecar.example.org/inject: "false"
    podAnnotations:
      sidecar.example.org/inject: "false"
  keystoneEndpoint: https://keystone.example.org/v3
  serviceUser:
    secretRef:
      name: cinder-service-user
  caBundle:
    configMapRef:
      name: company-ca
      key: bundle.pem
  gateway:
    parentRef:
      name: public
    hostname: cloud.example.org
    path: /volume
    requestTimeoutSeconds: 600
  secretConfig:
    keystone_authtoken:
      memcache_secret_key:
        name: cinder-options
    oslo_messaging_notifications:
      transport_url:
        name: notifications
        key: url
