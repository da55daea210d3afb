# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# With an inline volume of csi-driver-nfs, any pod could mount the exports of a Cinder. PersistentVolumes are not affected.
# The policy refuses all such volumes, because it cannot recognize an export: a server has many names and addresses, and
# NFSv3 and NFSv4 can reach one folder by different paths.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-inline-nfs
spec:
  failurePolicy: Fail
  matchConstraints:
    # The volumes of a pod cannot change.
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  validations:
  - expression: "!has(object.spec.volumes) || object.spec.volumes.all(v, !has(v.csi) || v.csi.driver != 'nfs.csi.k8s.io')"
    reason: Forbidden
    message: >-
      Inline volumes of nfs.csi.k8s.io are reserved for Cinder. Use a PersistentVolumeClaim, or ask the administrators of this
      cluster to add the namespace to the ValidatingAdmissionPolicyBinding cinder-operator-inline-nfs.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-inline-nfs
spec:
  policyName: cinder-operator-inline-nfs
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        # The namespaces of Cinders, and others that you trust with all their volumes.
        values: [openstack]
