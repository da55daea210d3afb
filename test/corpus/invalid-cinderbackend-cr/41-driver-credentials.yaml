# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.extraOptions[san_password]: anyone who can read this CinderBackend could see this credential; move the value to a Secret, and name the Secret in spec.driver.secretOptions
# expect: spec.driver.extraSections[0].options[fc_fabric_password]: anyone who can read this CinderBackend could see this credential; move the value to a Secret, and name the Secret in spec.driver.extraSections[0].secretOptions
# rule: driver-credential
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
    extraSections:
      - {"name": "fabric", "options": {"fc_fabric_password": "hunter2"}}
  extraOptions:
    san_password: "hunter2"
