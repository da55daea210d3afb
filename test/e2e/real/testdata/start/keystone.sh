#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs Keystone on SQLite, with the user "admin".

set -euo pipefail

mkdir -p /etc/keystone/{fernet,credential}-keys
cat >/etc/keystone/keystone.conf <<END
[DEFAULT]
use_stderr = true
[database]
connection = sqlite:////etc/keystone/keystone.db
[identity]
# bcrypt would ignore the end of a long password.
password_hash_algorithm = pbkdf2_sha512
[token]
expiration = 86400
END
for keys in /etc/keystone/*-keys; do
  head --bytes 32 /dev/urandom | basenc --base64url --wrap 0 >"${keys}/0"
done
keystone-manage db_sync
url=http://keystone.openstack.svc:5000/v3
keystone-manage bootstrap --bootstrap-password admin --bootstrap-project-name service --bootstrap-region-id RegionOne \
  --bootstrap-internal-url "${url}" --bootstrap-public-url "${url}"
exec uwsgi-core --plugins python3 --http-socket :5000 --add-header 'Connection: close' --need-app --die-on-term \
  --module keystone.wsgi.api:application
