# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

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
    username: cinder-backups
    projectName: backups
    container: volume-backups
    credentialsSecretRef:
      name: swift-backups
