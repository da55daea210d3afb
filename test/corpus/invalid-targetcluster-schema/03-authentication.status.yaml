# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: status.credential.authentication: Unsupported value: "Password": supported values: "Kubeconfig", "HubToken", "Impersonation"
# valid: {status: {credential: {authentication: HubToken}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: TargetCluster
metadata:
  name: edge-1
status:
  credential: {authentication: Password}
