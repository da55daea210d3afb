# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.swift.authURL: should match '^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$'
# expect: spec.swift.authURL: must be http:// or https://, a host name or an IP address, and an optional port and path, such as https://storage.example.org:8443
# expect: spec.swift.container: should match '^[A-Za-z0-9._-]+$'
# expect: spec.swift.container: must consist of letters, digits, dots, underscores and hyphens, without white space
# valid: {"spec": {"swift": {"authURL": "https://keystone.example.org", "container": "a_b"}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: Swift
  swift:
    authURL: keystone.example.org
    username: cinder-backups
    projectName: backups
    container: "a b"
    credentialsSecretRef:
      name: swift-backups
