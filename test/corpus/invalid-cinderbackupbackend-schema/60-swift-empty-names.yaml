# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.swift.username: should be at least 1 chars long
# expect: spec.swift.projectName: should be at least 1 chars long
# valid: {"spec": {"swift": {"username": "u", "projectName": "p"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: Swift
  swift:
    authURL: https://keystone.example.org/v3
    username: ""
    projectName: ""
    container: volume-backups
    credentialsSecretRef:
      name: swift-backups
