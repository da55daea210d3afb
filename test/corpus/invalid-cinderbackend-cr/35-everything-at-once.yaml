# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: all-at-once
# expect: spec.extraOptions[a b]: the option name must match ^[A-Za-z0-9_]+$: use only letters, digits and underscores
# expect: spec.extraOptions[volume_driver]: volume_driver is set by the operator and cannot be overridden
# expect: spec.rbd.monitors[0]: the port must be between 1 and 65535
# expect: spec.rbd.networks[0]: must be a CIDR in its canonical form, with the host bits zero
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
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
    - mon-a:70000
    networks:
    - 10.0.0.1/8
    keySecretRef:
      name: ceph-client-cinder
  extraOptions:
    a b: c
    volume_driver: x
