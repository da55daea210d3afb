# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.cache.servers: must have at most 32 items
# valid: {spec: {cache: {servers: ["memcached-0:11211", "memcached-1:11211", "memcached-2:11211", "memcached-3:11211", "memcached-4:11211", "memcached-5:11211", "memcached-6:11211", "memcached-7:11211", "memcached-8:11211", "memcached-9:11211", "memcached-10:11211", "memcached-11:11211", "memcached-12:11211", "memcached-13:11211", "memcached-14:11211", "memcached-15:11211", "memcached-16:11211", "memcached-17:11211", "memcached-18:11211", "memcached-19:11211", "memcached-20:11211", "memcached-21:11211", "memcached-22:11211", "memcached-23:11211", "memcached-24:11211", "memcached-25:11211", "memcached-26:11211", "memcached-27:11211", "memcached-28:11211", "memcached-29:11211", "memcached-30:11211", "memcached-31:11211"]}}}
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
    - memcached-0:11211
    - memcached-1:11211
    - memcached-2:11211
    - memcached-3:11211
    - memcached-4:11211
    - memcached-5:11211
    - memcached-6:11211
    - memcached-7:11211
    - memcached-8:11211
    - memcached-9:11211
    - memcached-10:11211
    - memcached-11:11211
    - memcached-12:11211
    - memcached-13:11211
    - memcached-14:11211
    - memcached-15:11211
    - memcached-16:11211
    - memcached-17:11211
    - memcached-18:11211
    - memcached-19:11211
    - memcached-20:11211
    - memcached-21:11211
    - memcached-22:11211
    - memcached-23:11211
    - memcached-24:11211
    - memcached-25:11211
    - memcached-26:11211
    - memcached-27:11211
    - memcached-28:11211
    - memcached-29:11211
    - memcached-30:11211
    - memcached-31:11211
    - memcached-32:11211
  messaging:
    secretRef:
      name: cinder-bus
