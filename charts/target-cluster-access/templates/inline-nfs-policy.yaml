# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

{{- with $allowed := include "target-cluster-access.inlineNFSNamespaces" . | splitList "," | compact }}
{{- $name := printf "%s-cinder-inline-nfs" $.Release.Namespace }}
{{- /* A new policy must not stop the pods of other users. Some kinds may have no pod at the moment. */}}
{{- if not (lookup "admissionregistration.k8s.io/v1" "ValidatingAdmissionPolicy" "" $name) }}
{{- $others := list }}
{{- range $kind, $version := dict "Pod" "v1" "Deployment" "apps/v1" "StatefulSet" "apps/v1" "CronJob" "batch/v1" }}
{{- range $item := (lookup $version $kind "" "").items }}
{{- $spec := dig "jobTemplate" "spec" $item.spec $item.spec }}
{{- range (dig "template" "spec" $spec $spec).volumes }}
{{- if and (eq (dig "csi" "driver" "" .) "nfs.csi.k8s.io") (not $item.metadata.deletionTimestamp) (not (has $item.metadata.namespace $allowed)) }}
{{- $others = append $others $item.metadata.namespace }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if $others }}
{{- fail (printf "the policy for inline NFS volumes would refuse the pods of these namespaces: %s. If they may mount the exports of your Cinders, list them in inlineNFSPolicy.extraNamespaces. Otherwise give them PersistentVolumeClaims" ($others | uniq | sortAlpha | join ", ")) }}
{{- end }}
{{- end }}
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
