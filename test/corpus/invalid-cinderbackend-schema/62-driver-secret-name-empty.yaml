# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.secretOptions[0].secretRef.name: should be at least 1 chars long
# expect: spec.driver.secretOptions[0].secretRef.name: must be the name of an object
# valid: {"spec": {"driver": {"secretOptions": [{"name": "a", "secretRef": {"name": "array"}}]}}}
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
      - {"name": "a", "secretRef": {"name": ""}}
