apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    cinder.c5c3.io/db-connection-hash: aaaa
    cinder.c5c3.io/job-spec-hash: bc41e2db5b5a3ec72f5fa2700573e0cbc21e08f86b2530f03e28cbd8da767e38
    cinder.c5c3.io/rerun-key: 2026.1-2026.2
  labels:
    app.kubernetes.io/component: job
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder-db-migrate
  namespace: openstack
spec:
  backoffLimit: 4
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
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
        - /bin/sh
        - -c
        - |
          cinder-status "$@" upgrade check
          rc=$?
          printf 'cinder-status upgrade check exit %s' "$rc" > /dev/termination-log
          [ "$rc" -le 2 ] && exit 0
          exit "$rc"
        - db-migrate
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
        - name: OS_DEFAULT__PERIODIC_INTERVAL
          value: "60"
        - name: OS_OSLO_POLICY__POLICY_FILE
          value: /dev/null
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
status: {}
