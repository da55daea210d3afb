# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: maintenance-window
# expect: spec.maintenance.windows[0].schedule: invalid cron expression: expected exactly 5 fields, found 2: [every night]; "0 2 * * 6,0" means 02:00 on Saturdays and Sundays
# expect: spec.maintenance.windows[1].timeZone: unknown time zone; use a name such as Europe/Berlin or UTC
# expect: spec.maintenance.windows[2].duration: must be at least 1m, such as 4h or 90m
# expect: spec.maintenance.windows[3].schedule: this day does not exist, so the window would never open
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
    windows:
    - {schedule: every night, duration: 4h}
    - {schedule: "0 2 * * 6", duration: 4h, timeZone: Berlin}
    - {schedule: "0 2 * * 6", duration: 30s}
    - {schedule: "0 2 30 2 *", duration: 4h}
