{{- /*
SPDX-FileCopyrightText: The cinder-operator Authors
SPDX-License-Identifier: Apache-2.0
*/ -}}

{{- define "target-cluster-access.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{- /* The value namespaces without empty and repeated entries, separated by commas. */}}
{{- define "target-cluster-access.namespaces" -}}
{{- .Values.namespaces | compact | uniq | join "," | required "namespaces has no name: list the namespaces that Cinders may run in, or \"*\" for all" }}
{{- end }}

{{- /*
Not empty if the release must leave out the Secret of the token. If the account exists without it, somebody has revoked the token,
and a new Secret of the same name would make it valid again.
*/}}
{{- define "target-cluster-access.withoutToken" -}}
{{- if .Values.externalToken }}true
{{- else if lookup "v1" "ServiceAccount" .Release.Namespace "cinder-operator" }}
{{- if not (lookup "v1" "Secret" .Release.Namespace "cinder-operator-token") }}true{{ end }}
{{- end }}
{{- end }}

{{- /* The namespaces that may use inline NFS volumes, separated by commas. If it is empty, there is no policy with a list. */}}
{{- define "target-cluster-access.inlineNFSNamespaces" -}}
{{- $policy := .Values.inlineNFSPolicy | default dict }}
{{- if ne (toString $policy.enabled) "false" }}
{{- $listed := without (include "target-cluster-access.namespaces" . | splitList ",") "*" }}
{{- concat $listed ($policy.extraNamespaces | default list) | uniq | join "," }}
{{- end }}
{{- end }}

{{- /*
role is a role with its binding to the account. Arguments: context, kind, the namespace of a Role, and rules, the names of
templates. The accounts of two hubs are in two namespaces, so that each has roles of its own.
*/}}
{{- define "target-cluster-access.role" }}
{{- $name := printf "%s-cinder-operator" .context.Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ .kind }}
metadata:
  name: {{ $name }}
  {{- with .namespace }}
  namespace: {{ . }}
  {{- end }}
  labels:
    {{- include "target-cluster-access.labels" .context | nindent 4 }}
rules:
{{- range .rules }}
{{- include (printf "target-cluster-access.rules.%s" .) $.context }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ .kind }}Binding
metadata:
  name: {{ $name }}
  {{- with .namespace }}
  namespace: {{ . }}
  {{- end }}
  labels:
    {{- include "target-cluster-access.labels" .context | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ .kind }}
  name: {{ $name }}
subjects:
{{- if .context.Values.user }}
- apiGroup: rbac.authorization.k8s.io
  kind: User
  name: {{ .context.Values.user | quote }}
{{- else }}
- kind: ServiceAccount
  name: cinder-operator
  namespace: {{ .context.Release.Namespace }}
{{- end }}
{{- end }}
