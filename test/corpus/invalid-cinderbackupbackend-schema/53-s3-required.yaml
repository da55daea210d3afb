# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.s3.endpoint: Required value
# expect: spec.s3.bucket: Required value
# expect: spec.s3.credentialsSecretRef: Required value
# valid: {"spec": {"s3": {"endpoint": "http://192.0.2.1:7480", "bucket": "b", "credentialsSecretRef": {"name": "s"}}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: S3
  s3: {}
