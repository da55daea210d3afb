# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.egress[0].ports[0]: should be greater than or equal to 1
# expect: spec.driver.probe.port: should be greater than or equal to 1
# valid: {"spec": {"driver": {"egress": [{"cidr": "192.0.2.0/24", "ports": [1]}], "probe": {"host": "array", "port": 1}}}}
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
    egress:
      - {"cidr": "192.0.2.0/24", "ports": [0]}
    probe:
      host: "array"
      port: 0
