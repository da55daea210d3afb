# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.rbd.networks: must have at most 16 items
# valid: {spec: {rbd: {networks: ["10.0.0.0/16", "10.1.0.0/16", "10.2.0.0/16", "10.3.0.0/16", "10.4.0.0/16", "10.5.0.0/16", "10.6.0.0/16", "10.7.0.0/16", "10.8.0.0/16", "10.9.0.0/16", "10.10.0.0/16", "10.11.0.0/16", "10.12.0.0/16", "10.13.0.0/16", "10.14.0.0/16", "10.15.0.0/16"]}}}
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
    - 10.0.0.0/16
    - 10.1.0.0/16
    - 10.2.0.0/16
    - 10.3.0.0/16
    - 10.4.0.0/16
    - 10.5.0.0/16
    - 10.6.0.0/16
    - 10.7.0.0/16
    - 10.8.0.0/16
    - 10.9.0.0/16
    - 10.10.0.0/16
    - 10.11.0.0/16
    - 10.12.0.0/16
    - 10.13.0.0/16
    - 10.14.0.0/16
    - 10.15.0.0/16
    - 10.16.0.0/16
    keySecretRef:
      name: ceph-client-cinder
