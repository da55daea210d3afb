# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.maintenance.windows[0].duration: must be a duration in days, hours, minutes and seconds
# expect: spec.maintenance.waitForIdle: must be a duration in days, hours, minutes and seconds
# valid: {spec: {maintenance: {waitForIdle: 1h30m0s, windows: [{schedule: "@daily", duration: 4h}]}}}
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
  maintenance:
    waitForIdle: 2 hours
    windows:
    - {schedule: "@daily", duration: 1w}
