# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

{{- if not .Values.user }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cinder-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "target-cluster-access.labels" . | nindent 4 }}
{{- if not (include "target-cluster-access.withoutToken" .) }}
---
# Kubernetes fills in a token that is good until this Secret is deleted.
apiVersion: v1
kind: Secret
metadata:
  name: cinder-operator-token
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "target-cluster-access.labels" . | nindent 4 }}
  annotations:
    kubernetes.io/service-account.name: cinder-operator
type: kubernetes.io/service-account-token
{{- end }}
{{- end }}
