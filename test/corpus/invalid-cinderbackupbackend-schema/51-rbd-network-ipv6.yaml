# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.networks[0]: should match '^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$'
# expect: spec.rbd.networks[0]: must be one network with its prefix length, such as 192.0.2.0/24 or 2001:db8::/64
# valid: {spec: {rbd: {networks: [192.0.2.0/24, "2001:db8::/64"]}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: RBD
  rbd:
    pool: volumes
    user: cinder
    monitors:
    - ceph-mon-a.example.org
    networks:
    - '[2001:db8::]/64'
    keySecretRef:
      name: ceph-client-cinder
