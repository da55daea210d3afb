# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec: exactly the block that matches type must be set: nfs for NFS, rbd for RBD, s3 for S3, swift for Swift
# valid: {spec: {s3: null}}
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
  s3:
    endpoint: https://s3.example.org
    bucket: volume-backups
    credentialsSecretRef:
      name: s3-backups
