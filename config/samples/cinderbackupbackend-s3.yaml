# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Backups in an S3 bucket. The Secret s3-backups has the keys accessKey and secretKey. Remove caBundleSecretRef if a
# public authority has signed the certificate of the server.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: s3-backups
  namespace: openstack
spec:
  cinderRef:
    name: cinder
  type: S3
  s3:
    endpoint: https://s3.example.org
    bucket: volume-backups
    credentialsSecretRef:
      name: s3-backups
    caBundleSecretRef:
      name: company-ca
