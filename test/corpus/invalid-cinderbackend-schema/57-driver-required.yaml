# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.class: Required value
# expect: spec.driver.secretOptions[0].name: Required value
# expect: spec.driver.secretOptions[0].secretRef: Required value
# expect: spec.driver.secretOptions[1].secretRef.name: Required value
# expect: spec.driver.files[0].name: Required value
# expect: spec.driver.files[0].secretRef: Required value
# expect: spec.driver.extraSections[0].name: Required value
# expect: spec.driver.exports[0].server: Required value
# expect: spec.driver.exports[0].path: Required value
# expect: spec.driver.egress[0].cidr: Required value
# expect: spec.driver.probe.host: Required value
# expect: spec.driver.probe.port: Required value
# valid: {"spec": {"driver": {"class": "cinder.volume.drivers.netapp.common.NetAppDriver", "secretOptions": null, "files": null, "extraSections": null, "exports": null, "egress": null, "probe": null}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: "cinder"
  type: "Driver"
  driver:
    secretOptions:
      - {}
      - {"name": "a", "secretRef": {}}
    files:
      - {}
    extraSections:
      - {}
    exports:
      - {}
    egress:
      - {}
    probe: {}
