# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.s3.endpoint: should match '^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$'
# expect: spec.s3.endpoint: must be http:// or https://, a host name or an IP address, and an optional port and path, such as https://storage.example.org:8443
# expect: spec.s3.bucket: should match '^[A-Za-z0-9._-]+$'
# expect: spec.s3.bucket: must consist of letters, digits, dots, underscores and hyphens, without white space
# expect: spec.s3.region: should match '^[A-Za-z0-9._-]+$'
# expect: spec.s3.region: must consist of letters, digits, dots, underscores and hyphens, without white space
# expect: spec.s3.credentialsSecretRef.name: should match '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
# expect: spec.s3.credentialsSecretRef.name: must be the name of an object: lower-case letters, digits, hyphens and dots, with a letter or digit at both ends
# expect: spec.s3.caBundleSecretRef.name: should match '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
# expect: spec.s3.caBundleSecretRef.name: must be the name of an object: lower-case letters, digits, hyphens and dots, with a letter or digit at both ends
# expect: spec.s3.caBundleSecretRef.key: should match '^[A-Za-z0-9._-]*$'
# expect: spec.s3.caBundleSecretRef.key: must be a key of the object: letters, digits, dots, underscores and hyphens
# valid: {"spec": {"s3": {"endpoint": "https://s3.example.org:8443/s3/", "bucket": "a.b-c", "region": "eu-central-1", "credentialsSecretRef": {"name": "s3"}, "caBundleSecretRef": {"name": "ca", "key": "ca.pem"}}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: S3
  s3:
    endpoint: "https://user:password@s3.example.org"
    bucket: a/b
    credentialsSecretRef:
      name: S3
    region: "$(HOME)"
    caBundleSecretRef:
      name: CA
      key: a/b
