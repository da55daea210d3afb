# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

{{- /* The values of an earlier release lack this key. */}}
{{- with .Values.inlineNFSPolicy }}
{{- if .enabled }}
{{- $listed := without (include "target-cluster-access.namespaces" $ | splitList ",") "*" }}
{{- $allowed := concat $listed (.extraNamespaces | default list) | uniq }}
{{- if not $allowed }}
{{- fail "inlineNFSPolicy needs the namespaces of the Cinders: with namespaces \"*\", list them in inlineNFSPolicy.extraNamespaces" }}
{{- end }}
{{- $name := printf "%s-cinder-inline-nfs" $.Release.Namespace }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "target-cluster-access.labels" $ | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values: {{ toJson $allowed }}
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
      cluster to add the namespace to inlineNFSPolicy.extraNamespaces.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "target-cluster-access.labels" $ | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
{{- end }}
