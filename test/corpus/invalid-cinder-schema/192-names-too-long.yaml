# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.nameTemplates.volume: may not be more than 64
# expect: spec.nameTemplates.snapshot: may not be more than 64
# expect: spec.availabilityZone: may not be more than 255
# only: create
# valid: {"spec": {"nameTemplates": {"volume": "vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvv%s", "snapshot": "ssssssssssssssssssssssssssssssssssssssssssssssssssssssssssssss%s"}, "availabilityZone": "zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz"}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
spec:
  openStackRelease: "2026.1"
  image: {"repository": "registry.example.org/openstack/cinder", "tag": "2026.1"}
  database: {"host": "mariadb.example.org", "database": "cinder", "secretRef": {"name": "cinder-db"}}
  cache: {"servers": ["memcached.example.org:11211"]}
  messaging: {"secretRef": {"name": "cinder-bus"}}
  nameTemplates: {"volume": "vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvv%s", "snapshot": "sssssssssssssssssssssssssssssssssssssssssssssssssssssssssssssss%s"}
  availabilityZone: "zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz"
