#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs Nova, Placement, Barbican, libvirt and a stub of Neutron. All that Nova needs
# for Cinder comes from /page, which has the parts of docs/openstack/connect-nova.md.

set -euo pipefail

readonly keystone=http://keystone.openstack.svc:5000/v3 database=mysql+pymysql://nova:nova@mariadb.openstack.svc
readonly login="auth_type = password
auth_url = ${keystone}
username = nova
password = the-password-of-nova
user_domain_name = Default
project_name = service
project_domain_name = Default"
readonly common="[DEFAULT]
use_stderr = true
default_log_levels = neutronclient=ERROR,nova.api.openstack.requestlog=WARN,placement.requestlog=WARN
[keystone_authtoken]
${login}
service_token_roles_required = true"

configure() {
  rm -r /etc/{nova,barbican}/policy.d
  mkdir -p /etc/placement
  cat >/etc/placement/placement.conf <<END
${common}
[placement_database]
connection = ${database}/placement
sync_on_startup = true
END
  cat >/etc/barbican/barbican.conf <<END
${common}
[DEFAULT]
host_href = http://compute.openstack.svc:9311
db_auto_create = true
[database]
connection = ${database}/barbican
[simple_crypto_plugin]
kek = $(head --bytes 32 /dev/urandom | basenc --base64url)
END
  cat - /page/nova.conf >/etc/nova/nova.conf <<END
${common}
[DEFAULT]
my_ip = ${ADDRESS:?}
state_path = /var/lib/nova
transport_url = rabbit://nova:nova@rabbitmq.openstack.svc/nova
compute_driver = libvirt.LibvirtDriver
disk_allocation_ratio = 10
cpu_allocation_ratio = 10
[api_database]
connection = ${database}/nova_api
[database]
connection = ${database}/nova
[oslo_concurrency]
lock_path = /var/lib/nova
[oslo_messaging_rabbit]
rabbit_quorum_queue = true
rabbit_transient_quorum_queue = true
[conductor]
workers = 1
[scheduler]
workers = 1
[placement]
${login}
[neutron]
${login}
[libvirt]
virt_type = qemu
cpu_mode = none
[vnc]
enabled = false
[serial_console]
enabled = true
proxyclient_address = ${ADDRESS}
END
  # The user of QEMU and dynamic_ownership have Debian's defaults.
  cat >/etc/libvirt/qemu.conf <<END
security_driver = "none"
cgroup_controllers = []
namespaces = []
max_core = 0
# NFS lacks the extended attributes in which libvirt remembers an owner.
remember_owner = 0
END
  printf 'auth_unix_rw = "none"\nunix_sock_rw_perms = "0777"\n' >/etc/libvirt/libvirtd.conf
  echo 'encrypt_data = 0' >/etc/libvirt/secret.conf
  install /start/mount-nfs.sh /usr/sbin/mount.nfs
  install -d -o nova -g nova -m 755 /var/lib/nova /var/lib/nova/instances
}

follow_the_page() (
  cd /run
  cp /page/cinder.key .
  export OS_AUTH_URL=${keystone} OS_INTERFACE=internal OS_USERNAME=admin OS_PASSWORD=admin OS_PROJECT_NAME=service
  export OS_USER_DOMAIN_NAME=Default OS_PROJECT_DOMAIN_NAME=Default
  bash -ex /page/commands.sh
)

# serve PORT MODULE runs an API.
serve() {
  uwsgi-core --plugins python3 --http-socket ":$1" --module "$2:application" --add-header 'Connection: close' \
    --need-app --threads 8 --buffer-size 65535 --disable-logging &
}

run_nova() {
  setpriv --reuid nova --regid nova --init-groups env HOME=/var/lib/nova \
    python3 -c "from nova.cmd.$1 import main; main()" --config-file /etc/nova/nova.conf &
}

export OS_NOVA_DISABLE_EVENTLET_PATCHING=true PYTHONWARNINGS=ignore
configure
virtlogd --daemon
libvirtd --daemon
python3 /start/neutron.py &
serve 8778 placement.wsgi.api
serve 9311 barbican.wsgi.api
nova-manage api_db sync
nova-manage cell_v2 map_cell0
nova-manage cell_v2 create_cell
nova-manage db sync
run_nova conductor
run_nova scheduler
serve 8774 nova.wsgi.osapi_compute
follow_the_page
run_nova compute
bash /start/guest-image.sh /run/guest.img
until nova-manage cell_v2 discover_hosts --strict; do
  kill -0 $! # ends the pod if nova-compute has ended
  sleep 5
done
touch /run/started
wait -n
