#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# tempest.sh IMAGE_ID REGEX [FLAVOR_ID]: runs Tempest's tests of the volume API whose names match.
# With a flavor, it does not skip those that need Nova.
# It prints the progress to the standard error, and then the results as JSON.

set -euo pipefail

nova=false network=identity
if (($# == 3)); then
  nova=true network=network
fi
cd "$(mktemp --directory)"
export TEMPEST_CONFIG_DIR=${PWD}
cat >tempest.conf <<END
[DEFAULT]
log_file = ${PWD}/tempest.log
[auth]
admin_username = admin
admin_password = admin
admin_project_name = service
admin_domain_name = Default
create_isolated_networks = false
[identity]
uri_v3 = http://keystone.openstack.svc:5000/v3
region = RegionOne
v3_endpoint_type = public
[oslo_concurrency]
lock_path = ${PWD}/lock
[service_available]
cinder = true
glance = true
nova = ${nova}
# There is no Neutron, but Tempest would skip the tests of backups, snapshots and uploads. It calls
# Neutron only to delete security groups. Without Nova, [network] sends this to Keystone, and Tempest accepts the 404.
neutron = true
swift = false
horizon = false
[network]
catalog_type = ${network}
[compute]
image_ref = $1
flavor_ref = ${3-}
max_microversion = latest
[validation]
run_validation = false
[volume]
catalog_type = block-storage
max_microversion = latest
build_timeout = 120
storage_protocol = ceph
vendor_name = Open Source
backend_names = rbd-a,nfs-a
manage_snapshot_ref = source-name,snapshot-%s
[volume-feature-enabled]
multi_backend = true
backup = true
snapshot = true
clone = true
extend_attached_volume = ${nova}
manage_volume = true
manage_snapshot = true
END
readonly top=/usr/lib/python3/dist-packages
printf '[DEFAULT]\ntest_path = %s\ntop_dir = %s\ngroup_regex = ([^.]*[.])*\n' "${top}/tempest/api/volume" "${top}" >.stestr.conf
stestr init
stestr run --concurrency 2 "$2" >&2 || true # the caller decides which tests may fail
stestr last --subunit | python3 -c '
import json, subunit, sys, testtools
tests = []
result = testtools.StreamToDict(lambda test: tests.append({"name": test["id"].partition("[")[0], "status": test["status"]}))
result.startTestRun()
subunit.ByteStreamToStreamResult(sys.stdin.buffer, non_subunit_name="stdout").run(result)
result.stopTestRun()
json.dump(tests, sys.stdout)'
