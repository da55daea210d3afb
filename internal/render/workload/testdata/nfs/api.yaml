apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder
  namespace: openstack
spec:
  progressDeadlineSeconds: 630
  replicas: 3
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        cinder.c5c3.io/authtoken-hash: cccc
        cinder.c5c3.io/db-connection-hash: aaaa
        cinder.c5c3.io/transport-url-hash: bbbb
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: cinder-operator
        app.kubernetes.io/name: cinder
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: api
                  app.kubernetes.io/instance: cinder
                  app.kubernetes.io/name: cinder
              matchLabelKeys:
              - pod-template-hash
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: api
                  app.kubernetes.io/instance: cinder
                  app.kubernetes.io/name: cinder
              matchLabelKeys:
              - pod-template-hash
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - /etc/cinder/scripts/start
        - uwsgi
        - --http
        - '[::]:8776'
        - --master
        - --die-on-term
        - --hook-master-start
        - unix_signal:15 gracefully_kill_them_all
        - --need-app
        - --lazy-apps
        - --enable-threads
        - --buffer-size
        - "65535"
        - --max-fd
        - "65536"
        - --http-timeout
        - "300"
        - --socket-timeout
        - "30"
        - --http-chunked-input
        - --chunked-input-limit
        - "262144"
        - --processes
        - "2"
        - --threads
        - "130"
        - --add-header
        - 'Connection: close'
        - --module
        - cinder_results.wsgi:application
        - --pyargv
        - --config-file /etc/cinder/cinder.conf.d/cinder.conf --config-dir /etc/cinder/secret.conf.d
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
        - name: CINDER_API_MODULE
          value: cinder.wsgi.api
        - name: MALLOC_ARENA_MAX
          value: "2"
        - name: CINDER_API_THREADS
          value: "1"
        - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
          valueFrom:
            secretKeyRef:
              key: token-cache
              name: cinder-api-keys
        image: registry.example.org/openstack/cinder:2026.1
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 20
        livenessProbe:
          failureThreshold: 8
          httpGet:
            path: /healthcheck
            port: api
            scheme: HTTP
          periodSeconds: 15
          timeoutSeconds: 15
        name: cinder-api
        ports:
        - containerPort: 8776
          name: api
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /etc/cinder/scripts/probe
            - ready
            - "10"
            - "8776"
            - --config-file
            - /etc/cinder/cinder.conf.d/cinder.conf
            - --config-dir
            - /etc/cinder/secret.conf.d
          failureThreshold: 3
          periodSeconds: 10
          timeoutSeconds: 240
        resources:
          limits:
            memory: 720Mi
          requests:
            cpu: 70m
            memory: 720Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /healthcheck
            port: api
            scheme: HTTP
          periodSeconds: 5
          timeoutSeconds: 5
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
        - mountPath: /etc/cinder/cinder.conf
          name: config
          readOnly: true
          subPath: cinder.conf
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
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: api
            app.kubernetes.io/instance: cinder
            app.kubernetes.io/name: cinder
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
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
