# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Backups in a Swift container. The Secret swift-backups has the key swiftPassword. Remove caBundleSecretRef if public
# authorities have signed the certificates of Keystone and Swift.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: swift-backups
  namespace: openstack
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
    caBundleSecretRef:
      name: company-ca
