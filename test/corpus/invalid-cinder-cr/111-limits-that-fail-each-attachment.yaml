# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: qos-limits
# expect: spec.volumeTypes[0].qos.limits[total_bytes_sec]: attachments fail with this value
# expect: spec.volumeTypes[1].qos.limits[read_iops_sec]: libvirt refuses this limit beside total_iops_sec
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
  volumeTypes:
  - name: with-a-unit
    qos:
      limits: {total_bytes_sec: 100Mi}
  - name: total-and-read
    qos:
      limits: {total_iops_sec: '500', read_iops_sec: '100'}
