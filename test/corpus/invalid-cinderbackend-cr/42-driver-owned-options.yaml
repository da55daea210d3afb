# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.secretOptions[0].name: backend_host is set by the operator and cannot be overridden
# expect: spec.driver.files[0].option: nfs_shares_config is set by the operator and cannot be overridden
# expect: spec.extraOptions[volume_driver]: volume_driver is set by the operator and cannot be overridden
# rule: option-denied
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: "cinder"
  type: "Driver"
  driver:
    class: "cinder.volume.drivers.netapp.common.NetAppDriver"
    secretOptions:
      - {"name": "backend_host", "secretRef": {"name": "array"}}
    files:
      - {"name": "shares", "option": "nfs_shares_config", "secretRef": {"name": "array"}}
  extraOptions:
    volume_driver: "a.B"
