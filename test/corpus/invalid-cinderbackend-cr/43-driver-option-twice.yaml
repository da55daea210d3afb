# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.files[0].option: another field of this CinderBackend also sets this option; remove one of them
# rule: driver-option-twice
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
    files:
      - {"name": "ca.crt", "option": "driver_ssl_cert_path", "secretRef": {"name": "array"}}
  extraOptions:
    driver_ssl_cert_path: "/ca.crt"
