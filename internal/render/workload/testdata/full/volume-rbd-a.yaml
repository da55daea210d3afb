apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: volume-rbd-a
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder-volume-rbd-a
  namespace: openstack
spec:
  progressDeadlineSeconds: 1500
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: volume-rbd-a
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        cinder.c5c3.io/authtoken-hash: cccc
        cinder.c5c3.io/db-connection-hash: aaaa
        cinder.c5c3.io/installed-release: "2026.1"
        cinder.c5c3.io/transport-url-hash: bbbb
      labels:
        app.kubernetes.io/component: volume-rbd-a
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: cinder-operator
        app.kubernetes.io/name: cinder
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: volume-rbd-a
                app.kubernetes.io/instance: cinder
                app.kubernetes.io/name: cinder
            topologyKey: kubernetes.io/os
      automountServiceAccountToken: false
      containers:
      - command:
        - /etc/cinder/scripts/start
        - cinder-volume
        - --config-file
        - /etc/cinder/cinder.conf.d/cinder.conf
        - --config-dir
        - /etc/cinder/secret.conf.d
        - --config-dir
        - /etc/cinder/backends.conf.d
        - --config-dir
        - /etc/cinder/volume.conf.d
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
        - name: CINDER_AMQP_PORT
          value: "5671"
        - name: CINDER_SCRATCH_MIB
          valueFrom:
            resourceFieldRef:
              divisor: 1Mi
              resource: limits.ephemeral-storage
        - name: MALLOC_ARENA_MAX
          value: "2"
        - name: CINDER_MEMORY_MIB
          valueFrom:
            resourceFieldRef:
              divisor: 1Mi
              resource: limits.memory
        image: registry.example.org/openstack/cinder@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: cinder-volume
        readinessProbe:
          exec:
            command:
            - /etc/cinder/scripts/probe
            - ready
            - "5"
            - "3"
            - "300"
          failureThreshold: 3
          initialDelaySeconds: 5
          periodSeconds: 5
          timeoutSeconds: 390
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
        - mountPath: /etc/cinder-db-tls
          name: db-tls
          readOnly: true
        - mountPath: /etc/rabbitmq-ca
          name: rabbitmq-ca
          readOnly: true
        - mountPath: /etc/cinder/backends.conf.d
          name: backend-config
          readOnly: true
        - mountPath: /etc/cinder/volume.conf.d
          name: volume-config
          readOnly: true
        - mountPath: /etc/ceph
          name: ceph
          readOnly: true
        - mountPath: /etc/cinder/scripts
          name: scripts
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 64061
      terminationGracePeriodSeconds: 900
      volumes:
      - configMap:
          items:
          - key: cinder.conf
            path: cinder.conf
          - key: logging.ini
            path: logging.ini
          - key: policy.yaml
            path: policy.yaml
          name: cinder-config-0123456789
        name: config
      - emptyDir: {}
        name: secret-config
      - emptyDir: {}
        name: state
      - emptyDir: {}
        name: tmp
      - name: db-tls
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: bundle.pem
                path: ca.crt
              name: db-ca
          - secret:
              items:
              - key: tls.crt
                path: tls.crt
              - key: tls.key
                path: tls.key
              name: db-client
      - name: rabbitmq-ca
        secret:
          defaultMode: 288
          items:
          - key: ca.crt
            path: ca.crt
          secretName: bus-ca
      - name: backend-config
        secret:
          defaultMode: 288
          items:
          - key: backend.conf
            path: backend.conf
          secretName: cinder-backend-rbd-a-1
      - name: volume-config
        secret:
          defaultMode: 288
          items:
          - key: volume.conf
            path: volume.conf
          secretName: cinder-backend-rbd-a-1
      - name: ceph
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: ceph.conf
                path: ceph.conf
              - key: keyring
                path: ceph.client.cinder.keyring
              name: cinder-backend-rbd-a-1
      - configMap:
          defaultMode: 365
          name: cinder-script-files
        name: scripts
status: {}
