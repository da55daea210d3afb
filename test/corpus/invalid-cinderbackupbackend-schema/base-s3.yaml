# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: S3
  s3:
    endpoint: https://s3.example.org
    bucket: volume-backups
    credentialsSecretRef:
      name: s3-backups
