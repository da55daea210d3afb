# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.exports[0].mountOptions: this mount option is not allowed
# expect: spec.driver.egress[0].cidr: must be a CIDR in its canonical form
# rule: mount-options-denied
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
    exports:
      - {"server": "nfs.example.org", "path": "/volumes", "mountOptions": "mounthost=other"}
    egress:
      - {"cidr": "192.0.2.1/24"}
