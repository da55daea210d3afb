#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs Debian's Cinder without the operator, as a site has done before the move.

set -euo pipefail

mkdir -p /etc/ceph
printf '[global]\nmon_host = %s\n' "${CEPH_MONITOR}" >/etc/ceph/ceph.conf
printf '[client.volumes]\nkey = %s\n' "${VOLUMES_KEY}" >/etc/ceph/ceph.client.volumes.keyring
printf '[client.backups]\nkey = %s\n' "${BACKUPS_KEY:-}" >/etc/ceph/ceph.client.backups.keyring
cat >/etc/cinder/cinder.conf <<END
[DEFAULT]
host = controller
cluster = ceph
auth_strategy = noauth
transport_url = rabbit://old:old@${BROKER:-rabbitmq.openstack.svc}/old
enabled_backends = Ceph_SSD
volume_name_template = %s
backup_driver = cinder.backup.drivers.ceph.CephBackupDriver
backup_ceph_user = backups
osapi_volume_workers = 1
periodic_interval = 10
periodic_fuzzy_delay = 0
backup_driver_stats_polling_interval = 10
state_path = /var/lib/cinder
[database]
connection = mysql+pymysql://old:old@${DATABASE:-mariadb.openstack.svc}/cinder
[keystone_authtoken]
memcached_servers = memcached.openstack.svc:11211
[oslo_concurrency]
lock_path = /var/lib/cinder
[oslo_messaging_rabbit]
rabbit_quorum_queue = true
rabbit_transient_quorum_queue = true
[Ceph_SSD]
volume_driver = cinder.volume.drivers.rbd.RBDDriver
backend_host = rbd:volumes
volume_backend_name = SSD
rbd_pool = volumes
rbd_user = volumes
rbd_secret_uuid = ${SECRET_UUID:-}
rbd_ceph_conf = /etc/ceph/ceph.conf
END
cinder-manage db sync
for service in api scheduler volume ${BACKUPS_KEY:+backup}; do
  "cinder-${service}" &
done
wait -n
