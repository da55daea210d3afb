# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.hostAccess: it is not permitted.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "Driver"
  driver: {"class": "cinder.volume.drivers.netapp.common.NetAppDriver", "hostAccess": {}}
