#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

#
# Runs Ceph's object gateway with TLS. It serves S3 for its own users, and Swift for those of Keystone.

set -euo pipefail

cat >/etc/ceph/ceph.conf <<END
[global]
mon_host = ${CEPH_MONITOR:?}
key = ${CEPH_KEY:?}
rgw_frontends = beast ssl_port=443 ssl_certificate=/tls/tls.crt ssl_private_key=/tls/tls.key
rgw_enable_apis = s3, swift
rgw_thread_pool_size = 8
rgw_keystone_url = ${KEYSTONE_URL:?}
rgw_keystone_admin_user = admin
rgw_keystone_admin_password = admin
rgw_keystone_admin_project = service
rgw_keystone_admin_domain = Default
rgw_keystone_accepted_roles = member
rgw_swift_account_in_url = true
END
# The gateway would create its pools with 32 placement groups each, which takes long.
for pool in .rgw.root default.rgw.{log,control,meta,buckets.index,buckets.data}; do
  ceph --id radosgw osd pool create "${pool}" 1 --yes-i-really-mean-it
done
exec radosgw -d --id radosgw
