# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.extraOptions: must have at most 32 items
# valid: {spec: {extraOptions: {option_32: null}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: NFS
  nfs:
    server: nfs.example.org
    path: /volumes
  extraOptions:
    option_0: v
    option_1: v
    option_2: v
    option_3: v
    option_4: v
    option_5: v
    option_6: v
    option_7: v
    option_8: v
    option_9: v
    option_10: v
    option_11: v
    option_12: v
    option_13: v
    option_14: v
    option_15: v
    option_16: v
    option_17: v
    option_18: v
    option_19: v
    option_20: v
    option_21: v
    option_22: v
    option_23: v
    option_24: v
    option_25: v
    option_26: v
    option_27: v
    option_28: v
    option_29: v
    option_30: v
    option_31: v
    option_32: v
