apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: reporter
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder-reporter
  namespace: openstack
spec:
  progressDeadlineSeconds: 630
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: reporter
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      annotations:
        cinder.c5c3.io/db-connection-hash: aaaa
        cinder.c5c3.io/transport-url-hash: bbbb
      labels:
        app.kubernetes.io/component: reporter
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: cinder-operator
        app.kubernetes.io/name: cinder
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - python3
        - -m
        - reporter
        - --config-file
        - /etc/cinder/cinder.conf.d/cinder.conf
        - --config-dir
        - /etc/cinder/secret.conf.d
        env:
        - name: OS_DATABASE__CONNECTION
          valueFrom:
            secretKeyRef:
              key: connection
              name: cinder-db-connection
        - name: OS_DEFAULT__TRANSPORT_URL
          valueFrom:
            secretKeyRef:
              key: transport_url
              name: cinder-transport-url
        - name: PYTHONPATH
          value: /etc/cinder/scripts
        - name: REPORT_SCHEMA_ID
          value: 6297dde744cfc63b
        - name: REPORT_PORT
          value: "8776"
        - name: REPORT_TOKEN_SHA256
          value: 3c469e9d6c5875d37a43f353d4f88e61fcf812c66eee3457465a40b0da4153e0
        image: registry.example.org/openstack/cinder:2026.1
        imagePullPolicy: Always
        name: reporter
        ports:
        - containerPort: 8776
          name: api
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /healthz
            port: api
          timeoutSeconds: 5
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 10m
            memory: 128Mi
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
      securityContext:
        fsGroup: 42424
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 64061
      terminationGracePeriodSeconds: 30
      volumes:
      - configMap:
          items:
          - key: cinder.conf
            path: cinder.conf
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
