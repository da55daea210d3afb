#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# start.sh SERVER: runs one server of servers.yaml. It keeps its data in /data.

set -euo pipefail

case $1 in
  mariadb)
    options=(--no-defaults --user=mysql --datadir=/data --socket=/tmp/socket --skip-name-resolve)
    [[ -d /data/mysql ]] || mariadb-install-db "${options[@]}" --skip-test-db
    cat >/tmp/init.sql <<END
CREATE DATABASE IF NOT EXISTS cinder;
GRANT ALL ON cinder.* TO cinder IDENTIFIED BY '${PASSWORD}';
END
    exec mariadbd "${options[@]}" --init-file=/tmp/init.sql
    ;;
  rabbitmq)
    printf 'default_user = cinder\ndefault_pass = %s\n' "${PASSWORD}" >/etc/rabbitmq/rabbitmq.conf
    exec rabbitmq-server
    ;;
  memcached) exec memcached --user memcache ;;
  ceph)
    # A monitor cannot change its address, and a restart of the node gives the pod a new one.
    ADDRESS=${CEPH_SERVICE_HOST} exec /servers/ceph.sh
    ;;
esac
