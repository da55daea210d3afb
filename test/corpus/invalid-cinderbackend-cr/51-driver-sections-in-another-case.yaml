# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.extraSections[0].name: write DEFAULT, in upper case
# expect: spec.driver.extraSections[1].name: write fc-zone-manager, in lower case
# rule: driver-section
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
      - {"name": "default"}
      - {"name": "FC-Zone-Manager"}
