# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: zone-option
# only: create
# expect: spec.extraOptions[storage_availability_zone]: is set by spec.availabilityZone; remove the option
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
  availabilityZone: az1
  extraOptions:
    storage_availability_zone: az2
