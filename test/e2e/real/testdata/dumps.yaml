# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The disk for the claim of config/samples/production-db-backup.yaml.
apiVersion: v1
kind: PersistentVolume
metadata: {name: dumps}
spec:
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: openstack, name: cinder-db-backup}
  hostPath: {path: /run/volumes/dumps}
  nodeAffinity:
    required:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}]
