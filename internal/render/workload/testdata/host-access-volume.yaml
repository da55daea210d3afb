apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: volume-nvme
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder-volume-nvme
  namespace: openstack
spec:
  progressDeadlineSeconds: 1500
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: volume-nvme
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
        app.kubernetes.io/component: volume-nvme
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: cinder-operator
        app.kubernetes.io/name: cinder
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: volume-nvme
                app.kubernetes.io/instance: cinder
                app.kubernetes.io/name: cinder
            topologyKey: kubernetes.io/os
      automountServiceAccountToken: false
      containers:
      - command:
        - /etc/cinder/scripts/start
        - cinder-volume
        - --config-file
        - /etc/cinder/scripts/host-access.conf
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
        - name: CINDER_AMQP_PORT
          value: "5672"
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
        - name: CINDER_HOST_NETWORK
          value: "true"
        image: registry.example.org/openstack/cinder:2026.1
        imagePullPolicy: Always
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
            memory: 1Gi
          requests:
            cpu: 70m
            memory: 1Gi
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
        - mountPath: /etc/cinder/backends.conf.d
          name: backend-config
          readOnly: true
        - mountPath: /etc/cinder/volume.conf.d
          name: volume-config
          readOnly: true
        - mountPath: /etc/cinder/scripts
          name: scripts
          readOnly: true
        - mountPath: /dev
          name: host-88d9f7b796
        - mountPath: /etc/iscsi
          name: host-d51f763055
          readOnly: true
        - mountPath: /etc/nvme
          name: host-ab62845fda
        - mountPath: /etc/vendor.conf
          name: host-4a86153a88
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
      dnsPolicy: ClusterFirstWithHostNet
      enableServiceLinks: false
      hostNetwork: true
      hostPID: true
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
          name: cinder-config-0123456789
        name: config
      - emptyDir: {}
        name: secret-config
      - emptyDir: {}
        name: state
      - emptyDir: {}
        name: tmp
      - name: backend-config
        secret:
          defaultMode: 288
          items:
          - key: backend.conf
            path: backend.conf
          - key: probe.json
            path: probe.json
          secretName: secret-nvme
      - name: volume-config
        secret:
          defaultMode: 288
          items:
          - key: volume.conf
            path: volume.conf
          secretName: secret-nvme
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
          path: /etc/nvme
          type: DirectoryOrCreate
        name: host-ab62845fda
      - hostPath:
          path: /etc/vendor.conf
          type: ""
        name: host-4a86153a88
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
            path: lsscsi
          - key: on-host
            path: multipath
          - key: on-host
            path: multipathd
          - key: on-host
            path: nvme
          - key: on-host
            path: scsi_id
          - key: on-host
            path: vendorctl
          name: cinder-script-files
        name: host-commands
status: {}
