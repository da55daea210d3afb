# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.logging.perLoggerLevels: must have at most 64 items
# valid: {spec: {logging: {perLoggerLevels: {cinder.m64: null}}}}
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
  logging:
    perLoggerLevels:
      cinder.m0: INFO
      cinder.m1: INFO
      cinder.m2: INFO
      cinder.m3: INFO
      cinder.m4: INFO
      cinder.m5: INFO
      cinder.m6: INFO
      cinder.m7: INFO
      cinder.m8: INFO
      cinder.m9: INFO
      cinder.m10: INFO
      cinder.m11: INFO
      cinder.m12: INFO
      cinder.m13: INFO
      cinder.m14: INFO
      cinder.m15: INFO
      cinder.m16: INFO
      cinder.m17: INFO
      cinder.m18: INFO
      cinder.m19: INFO
      cinder.m20: INFO
      cinder.m21: INFO
      cinder.m22: INFO
      cinder.m23: INFO
      cinder.m24: INFO
      cinder.m25: INFO
      cinder.m26: INFO
      cinder.m27: INFO
      cinder.m28: INFO
      cinder.m29: INFO
      cinder.m30: INFO
      cinder.m31: INFO
      cinder.m32: INFO
      cinder.m33: INFO
      cinder.m34: INFO
      cinder.m35: INFO
      cinder.m36: INFO
      cinder.m37: INFO
      cinder.m38: INFO
      cinder.m39: INFO
      cinder.m40: INFO
      cinder.m41: INFO
      cinder.m42: INFO
      cinder.m43: INFO
      cinder.m44: INFO
      cinder.m45: INFO
      cinder.m46: INFO
      cinder.m47: INFO
      cinder.m48: INFO
      cinder.m49: INFO
      cinder.m50: INFO
      cinder.m51: INFO
      cinder.m52: INFO
      cinder.m53: INFO
      cinder.m54: INFO
      cinder.m55: INFO
      cinder.m56: INFO
      cinder.m57: INFO
      cinder.m58: INFO
      cinder.m59: INFO
      cinder.m60: INFO
      cinder.m61: INFO
      cinder.m62: INFO
      cinder.m63: INFO
      cinder.m64: INFO
