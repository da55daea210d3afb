# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.swift.authURL: Required value
# expect: spec.swift.username: Required value
# expect: spec.swift.projectName: Required value
# expect: spec.swift.container: Required value
# expect: spec.swift.credentialsSecretRef: Required value
# valid: {"spec": {"swift": {"authURL": "http://keystone:5000", "username": "u", "projectName": "p", "container": "c", "credentialsSecretRef": {"name": "s"}}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: Swift
  swift: {}
