# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.hostAccess.hostPaths[0].path: must be an absolute path
# expect: spec.driver.hostAccess.hostPaths[1].path: the pod needs this path
# expect: spec.driver.hostAccess.hostCommands[0]: must be the name of a command
# expect: spec.driver.hostAccess.hostCommands[1]: Cinder needs this command
# valid: {"spec": {"driver": {"hostAccess": {"hostPaths": [{"path": "/etc/storpool.conf"}], "hostCommands": ["lvm"]}}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "Driver"
  driver: {"class": "cinder.volume.drivers.netapp.common.NetAppDriver", "hostAccess": {"hostPaths": [{"path": "/etc/../root"}, {"path": "/etc/cinder/scripts"}], "hostCommands": ["/sbin/lvm", "python3"]}}
