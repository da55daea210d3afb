apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: job
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder-db-purge
  namespace: openstack
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        app.kubernetes.io/component: job
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: cinder-operator
        app.kubernetes.io/name: cinder
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 4
      podFailurePolicy:
        rules:
        - action: Ignore
          onPodConditions:
          - status: "True"
            type: DisruptionTarget
      template:
        metadata:
          labels:
            app.kubernetes.io/component: job
            app.kubernetes.io/instance: cinder
            app.kubernetes.io/managed-by: cinder-operator
            app.kubernetes.io/name: cinder
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                - matchExpressions:
                  - key: storage
                    operator: Exists
          automountServiceAccountToken: false
          containers:
          - command:
            - /etc/cinder/scripts/cinder_jobs/purge.py
            - --config-file
            - /etc/cinder/cinder.conf.d/cinder.conf
            - --config-dir
            - /etc/cinder/secret.conf.d
            - db
            - purge
            - "7"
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
            image: registry.example.org/openstack/cinder@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
            imagePullPolicy: IfNotPresent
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
            - mountPath: /etc/cinder-db-tls
              name: db-tls
              readOnly: true
            - mountPath: /etc/rabbitmq-ca
              name: rabbitmq-ca
              readOnly: true
            - mountPath: /etc/cinder/scripts
              name: scripts
              readOnly: true
          enableServiceLinks: false
          initContainers:
          - command:
            - cinder-manage
            - --config-file
            - /etc/cinder/cinder.conf.d/cinder.conf
            - --config-dir
            - /etc/cinder/secret.conf.d
            - volume
            - update_service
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
            image: registry.example.org/openstack/cinder@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
            imagePullPolicy: IfNotPresent
            name: update-service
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
            - mountPath: /etc/cinder/scripts
              name: scripts
              readOnly: true
          nodeSelector:
            role: control
          priorityClassName: high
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
          tolerations:
          - key: control
            operator: Exists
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
          - configMap:
              defaultMode: 365
              name: cinder-script-files
            name: scripts
  schedule: '@weekly'
  suspend: true
status: {}
