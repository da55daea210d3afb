# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: status.source: Unsupported value: "File": supported values: "Secret", "ClusterAPI"
# valid: {status: {source: ClusterAPI}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: TargetCluster
metadata:
  name: edge-1
status:
  source: File
