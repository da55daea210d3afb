# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.s3.credentialsSecretRef.name: should be at least 1 chars long
# expect: spec.s3.credentialsSecretRef.name: must be the name of an object: lower-case letters, digits, hyphens and dots, with a letter or digit at both ends
# expect: spec.s3.caBundleSecretRef.name: should be at least 1 chars long
# expect: spec.s3.caBundleSecretRef.name: must be the name of an object: lower-case letters, digits, hyphens and dots, with a letter or digit at both ends
# valid: {"spec": {"s3": {"credentialsSecretRef": {"name": "s"}, "caBundleSecretRef": {"name": "c"}}}}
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
      name: ""
    caBundleSecretRef:
      name: ""
