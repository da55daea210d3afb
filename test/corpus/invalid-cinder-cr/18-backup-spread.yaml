# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: singleton-spread
# expect: spec.backup.deployment.topologySpreadConstraints: volume/backup deployments do not support topology spread constraints; use affinity.podAntiAffinity
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
spec:
  openStackRelease: '2026.1'
  image:
    repository: registry.example.org/openstack/cinder
    tag: '2026.1'
  database:
    host: mariadb.example.org
    database: cinder
    secretRef:
      name: cinder-db
  cache:
    servers:
    - memcached.example.org:11211
  messaging:
    secretRef:
      name: cinder-bus
  backup:
    deployment:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: cinder
            app.kubernetes.io/instance: cinder
            app.kubernetes.io/component: backup
