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
        - /etc/cinder/scripts/host-access.conf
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
        - name: CINDER_AMQP_PORT
          value: "5672"
        - name: MALLOC_ARENA_MAX
          value: "2"
        - name: CINDER_MEMORY_MIB
          valueFrom:
            resourceFieldRef:
              divisor: 1Mi
              resource: limits.memory
        - name: OS_CINDER_SYS_ADMIN__CAPABILITIES
          value: CAP_CHOWN,CAP_DAC_OVERRIDE,CAP_DAC_READ_SEARCH,CAP_FOWNER,CAP_NET_ADMIN,CAP_SYS_ADMIN
        - name: OS_PRIVSEP_OSBRICK__CAPABILITIES
          value: CAP_DAC_READ_SEARCH,CAP_SYS_ADMIN
        - name: OS_DEFAULT__MY_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.hostIP
        - name: OS_OSLO_MESSAGING_RABBIT__HOSTNAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: CINDER_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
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
          privileged: true
          readOnlyRootFilesystem: true
          runAsNonRoot: false
          runAsUser: 0
        terminationMessagePath: /tmp/termination-log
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
        - mountPath: /var/lib/cinder/backup_mount/266724f97f37cb5273c6525010245e68
          name: backup-export-266724f97f37cb5273c6525010245e68
        - mountPath: /etc/cinder/scripts
          name: scripts
          readOnly: true
        - mountPath: /dev
          name: host-88d9f7b796
        - mountPath: /etc/iscsi
          name: host-d51f763055
          readOnly: true
        - mountPath: /var/locks/openstack/os-brick
          name: host-6a01db8193
        - mountPath: /etc/cinder/host-commands
          name: host-commands
          readOnly: true
        - mountPath: /lib/udev/scsi_id
          name: host-commands
          readOnly: true
          subPath: scsi_id
      enableServiceLinks: false
      hostPID: true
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
          secretName: secret-backups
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
      - hostPath:
          path: /dev
          type: Directory
        name: host-88d9f7b796
      - hostPath:
          path: /etc/iscsi
          type: Directory
        name: host-d51f763055
      - hostPath:
          path: /var/locks/openstack/os-brick
          type: DirectoryOrCreate
        name: host-6a01db8193
      - configMap:
          defaultMode: 365
          items:
          - key: on-host
            path: cryptsetup
          - key: on-host
            path: iscsiadm
          - key: on-host
            path: multipath
          - key: on-host
            path: multipathd
          - key: on-host
            path: scsi_id
          name: cinder-script-files
        name: host-commands
status: {}
