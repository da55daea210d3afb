# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# rule: option-denied
# expect: spec.extraOptions[backup_s3_store_secret_key]: backup_s3_store_secret_key is set by the operator and cannot be overridden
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
  extraOptions:
    backup_s3_store_secret_key: made-up
