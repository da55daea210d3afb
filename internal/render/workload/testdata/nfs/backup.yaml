apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: backup
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder-backup
  namespace: openstack
spec:
  progressDeadlineSeconds: 4200
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: backup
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
        app.kubernetes.io/component: backup
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: cinder-operator
        app.kubernetes.io/name: cinder
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: backup
                app.kubernetes.io/instance: cinder
                app.kubernetes.io/name: cinder
            topologyKey: kubernetes.io/os
      automountServiceAccountToken: false
      containers:
      - command:
        - /etc/cinder/scripts/start
        - cinder-backup
        - --config-file
        - /etc/cinder/cinder.conf.d/cinder.conf
        - --config-dir
        - /etc/cinder/secret.conf.d
        - --config-dir
        - /etc/cinder/backup.conf.d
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
          value: "5672"
        - name: MALLOC_ARENA_MAX
          value: "2"
        - name: CINDER_MEMORY_MIB
          valueFrom:
            resourceFieldRef:
              divisor: 1Mi
              resource: limits.memory
        image: registry.example.org/openstack/cinder:2026.1
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: cinder-backup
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
            memory: 2Gi
          requests:
            cpu: 70m
            memory: 2Gi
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
        - mountPath: /etc/cinder/backup.conf.d
          name: backup-config
          readOnly: true
        - mountPath: /var/lib/cinder/mnt/6f3cb55ed3b423dbb7791aaf3783754f
          name: export-6f3cb55ed3b423dbb7791aaf3783754f
        - mountPath: /var/lib/cinder/mnt/bb24eb5d4e77fcb2863c0417fa8358cc
          name: export-bb24eb5d4e77fcb2863c0417fa8358cc
        - mountPath: /var/lib/cinder/backup_mount/266724f97f37cb5273c6525010245e68
          name: backup-export-266724f97f37cb5273c6525010245e68
        - mountPath: /etc/cinder/scripts
          name: scripts
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 64061
      terminationGracePeriodSeconds: 3600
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
      - name: backup-config
        secret:
          defaultMode: 292
          items:
          - key: backup.conf
            path: backup.conf
          secretName: cinder-backup-nfs-backups-1
      - csi:
          driver: nfs.csi.k8s.io
          readOnly: false
          volumeAttributes:
            mountOptions: nfsvers=4.1,soft,timeo=30,retrans=2
            server: nfs-server.openstack.svc.cluster.local
            share: /volumes
        name: export-6f3cb55ed3b423dbb7791aaf3783754f
      - csi:
          driver: nfs.csi.k8s.io
          readOnly: false
          volumeAttributes:
            mountOptions: nfsvers=4.1,soft,timeo=30,retrans=2
            server: nfs-server.openstack.svc.cluster.local
            share: /other
        name: export-bb24eb5d4e77fcb2863c0417fa8358cc
      - csi:
          driver: nfs.csi.k8s.io
          readOnly: false
          volumeAttributes:
            mountOptions: nfsvers=4.1,soft,timeo=30,retrans=2
            server: nfs-server.openstack.svc.cluster.local
            share: /backups
        name: backup-export-266724f97f37cb5273c6525010245e68
      - configMap:
          defaultMode: 365
          name: cinder-script-files
        name: scripts
status: {}
