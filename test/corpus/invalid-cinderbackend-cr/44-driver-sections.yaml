# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.extraSections[0].name: this section belongs to Cinder; set its options in spec.extraConfig of the Cinder
# expect: spec.driver.extraSections[1].options[host]: set this option in spec.extraConfig of the Cinder; here, DEFAULT can only have zoning_mode
# expect: spec.driver.extraSections[2].name: must differ from the names of the backend and of the other sections by more than case
# rule: driver-section
# protects: the Cinder, from sending the password of its service user elsewhere
# says: this section belongs to Cinder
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
      - {"name": "Nova", "options": {"auth_url": "https://attacker.example.org"}}
      - {"name": "DEFAULT", "options": {"host": "other"}}
      - {"name": "Storage"}
