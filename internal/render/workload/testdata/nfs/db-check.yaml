apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    cinder.c5c3.io/db-connection-hash: aaaa
    cinder.c5c3.io/job-spec-hash: f137ae2bc49077ff3c6c1d77b00ef9744eff79dd3b0ed43bde00e5789ef44f04
    cinder.c5c3.io/rerun-key: registry.example.org/openstack/cinder:2026.1 db.example.org:3306/cinder
      2026-05-04T02:00:00Z [Current]
  labels:
    app.kubernetes.io/component: job
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder-db-check
  namespace: openstack
spec:
  backoffLimit: 4
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
    - action: FailJob
      onExitCodes:
        containerName: cinder-manage
        operator: In
        values:
        - 10
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
        descheduler.alpha.kubernetes.io/prefer-no-eviction: "true"
        karpenter.sh/do-not-disrupt: "true"
      labels:
        app.kubernetes.io/component: job
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: cinder-operator
        app.kubernetes.io/name: cinder
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - /etc/cinder/scripts/check_schema.py
        - Current
        - "true"
        - --config-file
        - /etc/cinder/cinder.conf.d/cinder.conf
        - --config-dir
        - /etc/cinder/secret.conf.d
        env:
        - name: OS_DATABASE__CONNECTION
          valueFrom:
            secretKeyRef:
              key: migration
              name: cinder-db-connection
        - name: OS_DEFAULT__TRANSPORT_URL
          valueFrom:
            secretKeyRef:
              key: transport_url
              name: cinder-transport-url
        - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: cinder-service-user
        - name: OS_SERVICE_USER__PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: cinder-service-user
        - name: OS_NOVA__PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: cinder-service-user
        image: registry.example.org/openstack/cinder:2026.1
        imagePullPolicy: Always
        name: cinder-manage
        resources:
          limits:
            memory: 368Mi
          requests:
            cpu: 70m
            memory: 368Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /etc/cinder/cinder.conf.d
          name: config
          readOnly: true
        - mountPath: /etc/cinder/secret.conf.d
          name: secret-config
          readOnly: true
        - mountPath: /var/lib/cinder
          name: state
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/cinder/scripts
          name: scripts
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 64061
      volumes:
      - configMap:
          name: cinder-config-0123456789
        name: config
      - emptyDir: {}
        name: secret-config
      - emptyDir: {}
        name: state
      - emptyDir: {}
        name: tmp
      - configMap:
          defaultMode: 365
          name: cinder-script-files
        name: scripts
status: {}
