# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# A volume group on one node, exported over iSCSI by the node's tgtd. The node needs lvm2, tgt and open-iscsi, and the
# line "include /var/lib/cinder-targets/*" in /etc/tgt/targets.conf. The registration must allow host access for the
# namespace.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: lvm
  namespace: openstack
spec:
  cinderRef: {name: cinder}
  type: Driver
  driver:
    class: cinder.volume.drivers.lvm.LVMVolumeDriver
    hostAccess:
      protocols: [iSCSI]
      backups: true
      hostNetwork: true
      hostPaths: [{path: /var/lib/cinder-targets}]
      hostCommands: [lvm, lvs, vgs, pvs, lvcreate, lvchange, lvconvert, lvdisplay, lvextend, lvremove, lvrename, udevadm, tgtadm, tgt-admin]
  extraOptions:
    volume_group: cinder-volumes
    target_helper: tgtadm
    volumes_dir: /var/lib/cinder-targets
  deployment:
    # Name the node that has the volume group. The node of the backup service needs open-iscsi too.
    nodeSelector: {kubernetes.io/hostname: storage-1}
