# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.s3.credentialsSecretRef.name: Required value
# expect: spec.s3.caBundleSecretRef.name: Required value
# valid: {"spec": {"s3": {"credentialsSecretRef": {"name": "s"}, "caBundleSecretRef": {"name": "ca"}}}}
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
    credentialsSecretRef: {}
    caBundleSecretRef: {}
