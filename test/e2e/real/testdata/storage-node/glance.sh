#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs Glance without Keystone, with SQLite and with its images in files.

set -euo pipefail

cat >/etc/glance/glance-api.conf <<END
[DEFAULT]
use_stderr = true
enabled_backends = files:file
[database]
connection = sqlite:////var/lib/glance/database
[glance_store]
default_backend = files
[files]
filesystem_store_datadir = /var/lib/glance/images
END
# Without Keystone, a request has no role.
printf '%s: "@"\n' {add,publicize,get,upload,download,modify,delete}_image get_image_location fetch_image_location >/etc/glance/policy.yaml
glance-manage db_sync
# With several threads, SQLite would refuse simultaneous writes.
exec uwsgi-core --plugins python3 --http-socket :9292 --add-header 'Connection: close' --need-app --die-on-term \
  --master --lazy-apps --socket-timeout 60 --chunked-input-limit 16777216 \
  --module 'glance.common.wsgi_app:init_app()'
