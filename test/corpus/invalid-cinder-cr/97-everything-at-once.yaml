# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: all-at-once
# expect: spec.openStackRelease: must be 2025.1 or later: 
# expect: spec.glanceEndpoint: must be a URL with a host
# expect: spec.api.uwsgi.harakiri: harakiri must be strictly less than the drain window of 25 seconds (terminationGracePeriodSeconds minus preStopSleepSeconds)
# expect: spec.api.deployment.priorityClassName: PriorityClass "nobody-has-it" does not exist
# expect: spec.dbPurge.schedule: invalid cron expression
# expect: spec.extraConfig[database][connection]: [database] connection is set by the operator and cannot be overridden
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
spec:
  openStackRelease: '2024.2'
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
  glanceEndpoint: https://
  api:
    deployment:
      priorityClassName: nobody-has-it
    uwsgi:
      harakiri: 25
  dbPurge:
    schedule: every day
  extraConfig:
    database:
      connection: mysql://
