# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: server-port
# expect: spec.swift.authURL: the port must be between 1 and 65535
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: Swift
  swift:
    authURL: https://keystone.example.org:0/v3
    username: cinder-backups
    projectName: backups
    container: volume-backups
    credentialsSecretRef:
      name: swift-backups
