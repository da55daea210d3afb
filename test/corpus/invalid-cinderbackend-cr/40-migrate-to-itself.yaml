# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: migrate-to-itself
# expect: spec.migrateTo[0]: must name another CinderBackend; remove this entry
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: NFS
  nfs:
    server: nfs.example.org
    path: /volumes
  migrateTo: [storage]
