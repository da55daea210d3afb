# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "cinder-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "cinder-operator.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "cinder-operator.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "cinder-operator.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: cinder-operator
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      # The sleep before the stop, and 8 s in which the operator ends its work.
      terminationGracePeriodSeconds: 30
      serviceAccountName: {{ include "cinder-operator.fullname" . }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: cinder-operator
        image: {{ include "cinder-operator.image" . }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args:
        - --leader-elect
        - --zap-log-level={{ .Values.logLevel }}
        - --clusters-namespace={{ .Values.clusters.namespace }}
        {{- if eq (include "cinder-operator.hubWorkloads" .) "false" }}
        {{- if not .Values.clusters.namespace }}
        {{- fail "hubWorkloads=false and an empty clusters.namespace leave no cluster that a Cinder could run on: set one of the two" }}
        {{- end }}
        - --hub-workloads=false
        {{- end }}
        {{- with .Values.hubHostAccessNamespaces }}
        - --hub-host-access-namespaces={{ join "," . }}
        {{- end }}
        {{- with (.Values.clusters.clusterAPI).namespaces }}
        {{- if not (and $.Values.clusters.namespace $.Values.clusters.clusterAPI.servers) }}
        {{- fail "clusters.clusterAPI.namespaces needs clusters.namespace, and the addresses of the API servers in clusters.clusterAPI.servers" }}
        {{- end }}
        - --cluster-api-namespaces={{ join "," . }}
        - {{ print "--cluster-api-servers=" (join "," $.Values.clusters.clusterAPI.servers) | quote }}
        {{- end }}
        {{- if eq (toString .Values.clusters.requireAllowedNamespaces) "false" }}
        - --require-allowed-namespaces=false
        {{- end }}
        {{- with .Values.watchNamespace }}
        - --namespace={{ . }}
        {{- end }}
        {{- with include "cinder-operator.hubID" . }}
        - --hub-id={{ . }}
        {{- end }}
        - --metrics-bind-address=:{{ include "cinder-operator.metricsPort" . }}
        {{- if not .Values.metrics.secure }}
        {{- if has "--profiling" .Values.extraArgs }}
        {{- fail "--profiling in extraArgs needs metrics.secure=true, because everybody could read the profiles" }}
        {{- end }}
        - --metrics-secure=false
        {{- end }}
        - --health-probe-bind-address=:8081
        {{- if .Values.webhooks.enabled }}
        - --webhook-bind-address=:9443
        {{- if .Values.webhooks.certManager }}
        - --webhook-rotate-certificates=false
        {{- end }}
        {{- end }}
        {{- if or .Values.metrics.secure .Values.webhooks.enabled }}
        - --webhook-name={{ include "cinder-operator.fullname" . }}
        {{- end }}
        {{- range .Values.extraArgs }}
        - {{ . | quote }}
        {{- end }}
        env:
        # The operator keeps itself below 90 % of it.
        - name: MEMORY_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.memory
        ports:
        - name: metrics
          containerPort: {{ include "cinder-operator.metricsPort" . }}
        - name: health
          containerPort: 8081
        {{- if .Values.webhooks.enabled }}
        - name: webhook
          containerPort: 9443
        {{- end }}
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          initialDelaySeconds: 15
          periodSeconds: 20
          timeoutSeconds: 5
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 5
        lifecycle:
          preStop:
            # Until every API server has heard that the pod ends, it goes on calling the webhooks here.
            sleep:
              seconds: 5
        resources:
          {{- toYaml .Values.resources | nindent 10 }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "cinder-operator.selector" . | nindent 18 }}
        {{- end }}
