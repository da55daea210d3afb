# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: ipv6-address
# expect: spec.nfs.server: must be a valid IPv6 address, such as 2001:db8::1
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: "2001::db8::1", path: /volumes}
