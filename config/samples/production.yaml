# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# A Cinder for production, with volumes on Ceph and backups on S3. Replace the addresses, and apply it on the hub.
# docs/install/production-checklist.md lists the Secrets that it needs on the target.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
  namespace: openstack
spec:
  targetClusterRef: {name: edge-1}
  targetNamespace: openstack
  openStackRelease: "2026.1"
  image:
    repository: registry.example.org/openstack/cinder
    tag: "2026.1"
  deletionProtection: true
  maintenance:
    windows:
    - schedule: "0 2 * * 6" # 02:00 UTC on Saturdays
      duration: 4h
    waitForIdle: 2h

  database:
    host: mariadb.example.org
    database: cinder
    secretRef: {name: cinder-database}
    tls:
      mode: verify-full
      caBundleSecretRef: {name: company-ca}
  # production-db-backup.yaml has this CronJob. The operator runs it before each upgrade.
  dbBackup: {cronJobName: cinder-db-backup}
  messaging:
    secretRef: {name: cinder-messaging}
    tls:
      caBundleSecretRef: {name: company-ca}
  cache:
    servers: ["memcached.openstack.svc.cluster.local:11211"]
  # Replicas of the volume and backup services need this lock server.
  coordination:
    secretRef: {name: locks}
    tls:
      caBundleSecretRef: {name: company-ca}

  keystoneEndpoint: https://keystone.example.org/v3
  region: RegionOne
  serviceUser:
    username: cinder-regionone # Give each region its own user.
    secretRef: {name: cinder-keystone}
  registration:
    adminSecretRef: {name: keystone-admin}
  # Cinder trusts only these authorities for Keystone, Glance, Nova and Barbican.
  caBundle:
    secretRef: {name: company-ca}

  gateway:
    hostname: cinder.example.org
    parentRef: {name: public, namespace: gateways, sectionName: https}
  networkPolicy:
    ingress:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: openstack}

  # TLS ends at the Gateway. If the Gateway supports BackendTLSPolicy, extend it to the pods:
  # api: {tls: {secretRef: {name: cinder-api-tls}}}
  scheduler:
    deployment: {replicas: 2}
  backup:
    deployment: {replicas: 2}

  defaultVolumeType: standard
  volumeTypes:
  - name: standard
    backend: rbd-a
    qos:
      limits: {total_iops_sec: "500"}
  - name: fast
    backend: rbd-a
    qos:
      limits: {total_iops_sec: "5000"}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: rbd-a
  namespace: openstack
spec:
  cinderRef: {name: cinder}
  type: RBD
  replicas: 2
  rbd:
    pool: volumes
    user: cinder-a
    monitors: ["192.0.2.11", "192.0.2.12", "192.0.2.13"]
    networks: ["192.0.2.0/24"] # of the monitors and the OSDs
    secretUUID: 457eb676-33da-42ec-9a8c-9293d545c337 # of the libvirt secret on the hypervisors
    keySecretRef: {name: ceph-client-cinder-a}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: s3-backups
  namespace: openstack
spec:
  cinderRef: {name: cinder}
  type: S3
  s3:
    endpoint: https://s3.example.org # Do not use the Ceph cluster of the volumes.
    bucket: volume-backups
    credentialsSecretRef: {name: s3-backups}
    caBundleSecretRef: {name: company-ca}
