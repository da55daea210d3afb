# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: status.missingPermissions[0].verb: Required value
# expect: status.missingPermissions[0].resource: Required value
# valid: {status: {missingPermissions: [{verb: patch, group: apps, resource: deployments, namespace: openstack}]}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: TargetCluster
metadata:
  name: edge-1
status:
  missingPermissions:
  - {}
