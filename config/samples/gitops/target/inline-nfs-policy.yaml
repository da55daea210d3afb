# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Only the namespaces in the binding may use inline volumes of csi-driver-nfs, which can mount the exports of a Cinder.
# In the operator's repository, 'make generate' writes this file from config/target-access/40-inline-nfs-policy.yaml.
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
