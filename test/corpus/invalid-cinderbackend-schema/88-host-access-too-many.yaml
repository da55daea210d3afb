# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.hostAccess.protocols: must have at most 3 items
# expect: spec.driver.hostAccess.protocols[3]: Unsupported value
# expect: spec.driver.hostAccess.hostPaths: must have at most 16 items
# expect: spec.driver.hostAccess.hostCommands: must have at most 32 items
# valid: {"spec": {"driver": {"hostAccess": {"protocols": ["iSCSI", "FibreChannel", "NVMeoF"], "hostPaths": [{"path": "/p0"}, {"path": "/p1"}, {"path": "/p2"}, {"path": "/p3"}, {"path": "/p4"}, {"path": "/p5"}, {"path": "/p6"}, {"path": "/p7"}, {"path": "/p8"}, {"path": "/p9"}, {"path": "/p10"}, {"path": "/p11"}, {"path": "/p12"}, {"path": "/p13"}, {"path": "/p14"}, {"path": "/p15"}], "hostCommands": ["c0", "c1", "c2", "c3", "c4", "c5", "c6", "c7", "c8", "c9", "c10", "c11", "c12", "c13", "c14", "c15", "c16", "c17", "c18", "c19", "c20", "c21", "c22", "c23", "c24", "c25", "c26", "c27", "c28", "c29", "c30", "c31"]}}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {"name": "cinder"}
  type: "Driver"
  driver: {"class": "cinder.volume.drivers.netapp.common.NetAppDriver", "hostAccess": {"protocols": ["iSCSI", "FibreChannel", "NVMeoF", "iscsi"], "hostPaths": [{"path": "/p0"}, {"path": "/p1"}, {"path": "/p2"}, {"path": "/p3"}, {"path": "/p4"}, {"path": "/p5"}, {"path": "/p6"}, {"path": "/p7"}, {"path": "/p8"}, {"path": "/p9"}, {"path": "/p10"}, {"path": "/p11"}, {"path": "/p12"}, {"path": "/p13"}, {"path": "/p14"}, {"path": "/p15"}, {"path": "/p16"}], "hostCommands": ["c0", "c1", "c2", "c3", "c4", "c5", "c6", "c7", "c8", "c9", "c10", "c11", "c12", "c13", "c14", "c15", "c16", "c17", "c18", "c19", "c20", "c21", "c22", "c23", "c24", "c25", "c26", "c27", "c28", "c29", "c30", "c31", "c32"]}}
