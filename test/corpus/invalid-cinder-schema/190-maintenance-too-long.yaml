# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.maintenance.windows[0].schedule: may not be more than 128 bytes
# expect: spec.maintenance.windows[0].timeZone: may not be more than 64 bytes
# expect: spec.maintenance.windows[0].duration: may not be more than 20 bytes
# expect: spec.maintenance.waitForIdle: may not be more than 20 bytes
# valid: {spec: {maintenance: {waitForIdle: 1000h10000m100000s, windows: [{schedule: "0 2 * * 6                                                                                                                       ", timeZone: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, duration: 1000h10000m100000s}]}}}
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
    waitForIdle: 11111111111111111111s
    windows:
    - {schedule: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, timeZone: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, duration: 11111111111111111111s}
