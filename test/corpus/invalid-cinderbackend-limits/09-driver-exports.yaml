# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.exports: nfs.example.com:/volumes/ is not permitted.
# expect: spec.driver.exports.mountOptions: port=2050 is not permitted.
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
      - {"server": "nfs.example.org", "path": "/volumes", "mountOptions": "port=2050"}
      - {"server": "nfs.example.com", "path": "/volumes"}
