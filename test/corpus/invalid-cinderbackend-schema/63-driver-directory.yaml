# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.files[0].directory: Unsupported value
# valid: {"spec": {"driver": {"files": [{"name": "keyring", "secretRef": {"name": "array"}, "directory": "/etc/ceph"}]}}}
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
      - {"name": "start", "secretRef": {"name": "array"}, "directory": "/etc/cinder/scripts"}
