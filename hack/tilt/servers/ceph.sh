#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs a Ceph cluster with one monitor, one manager and one OSD. It has the pools
# "volumes", "archive" and "backups", and keeps its data in /data. The tests with a real Cinder use it too.
#
#   ADDRESS       address at which clients reach the monitor
#   POD_ADDRESS   address of the pod; defaults to ADDRESS
#   CINDER_KEY    if set, the key of the user "cinder"
#   FSID          ID of the cluster; only a second cluster needs it

set -euo pipefail

mkdir -p /data/{mon,osd} /run/ceph
cd /data
POD_ADDRESS=${POD_ADDRESS:-${ADDRESS}}
ipv4=true ipv6=false
if [[ ${ADDRESS} == *:* ]]; then
  ipv4=false ipv6=true ADDRESS="[${ADDRESS}]" POD_ADDRESS="[${POD_ADDRESS}]"
fi
cat >/etc/ceph/ceph.conf <<END
[global]
fsid = ${FSID:-0c1de200-0000-4000-8000-000000000001}
mon_host = ${ADDRESS}
public_addr = ${POD_ADDRESS}
ms_bind_ipv4 = ${ipv4}
ms_bind_ipv6 = ${ipv6}
keyring = /data/keyring
mon_data = /data/mon
osd_data = /data/osd
# Debian's default is a relative path.
osd_class_dir = $(echo /usr/lib/*/rados-classes)
mgr_initial_modules =
mon_data_avail_crit = 0
paxos_propose_interval = 0.1
osd_pool_default_size = 1
osd_pool_default_pg_autoscale_mode = off
# The default queue measures the disk first.
osd_op_queue = wpq
osd_memory_target = 1G
# Most data of the tests is zeros, and the machine has few cores.
bluestore_zero_block_detection = true
bluestore_csum_type = none
[mon]
public_addr = ${ADDRESS}
public_bind_addr = ${POD_ADDRESS}
END

if [[ ! -e installed ]]; then
  ceph-authtool --create-keyring keyring
  for name in mon. client.admin mgr.a osd.0; do
    ceph-authtool keyring --gen-key --name "${name}" --cap mon 'allow *' --cap osd 'allow *' --cap mgr 'allow *'
  done
  if [[ ${CINDER_KEY:-} ]]; then
    printf '[client.cinder]\nkey = %s\ncaps mon = "profile rbd"\ncaps osd = "profile rbd"\ncaps mgr = "profile rbd"\n' "${CINDER_KEY}" >>keyring
  fi
  ceph-mon --mkfs --id a
fi
ceph-mon --foreground --id a &
ceph-mgr --foreground --id a &
if [[ ! -e installed ]]; then
  uuid=$(</proc/sys/kernel/random/uuid)
  ceph osd create "${uuid}"
  ceph-osd --mkfs --id 0 --osd-uuid "${uuid}"
fi
ceph-osd --foreground --id 0 &
if [[ ! -e installed ]]; then
  for pool in volumes archive backups; do
    ceph osd pool create "${pool}" 4
    rbd pool init "${pool}"
  done
  # A new cluster refuses the key type that older clients need, and that CINDER_KEY has.
  [[ -z ${CINDER_KEY:-} ]] || ceph mon set auth_allowed_ciphers aes,aes256k
  touch installed
fi
wait -n
