# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The alerts of the operator. docs/observe/prometheus-and-grafana.md says how to switch them on, and docs/runbooks has a page
# for each. One cause is one alert: while a cluster is down, no alert of a Cinder there fires.
# In a line that ends with "table:", 'make generate' writes the reasons or the time from internal/reasons.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: cinder-operator
  namespace: c5c3-system
  labels:
    app.kubernetes.io/name: cinder-operator
spec:
  groups:
  - name: cinder-operator
    rules:
    # Without any operator there are no other series, and no other alert.
    - alert: CinderOperatorDown
      expr: absent(cinder_operator_build_info)
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: No cinder-operator runs
        description: >-
          Prometheus finds no running cinder-operator. Running Cinder services go on, but nothing repairs or updates them.
          Next: kubectl get pods -n c5c3-system -l app.kubernetes.io/name=cinder-operator
        runbook_url: docs/runbooks/CinderOperatorDown.md
    - alert: CinderOperatorNoLeader
      expr: max by (namespace, name) (leader_election_master_status{name="cinder-operator.c5c3.io"}) == 0
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: No replica of cinder-operator is the leader
        description: >-
          The replicas of cinder-operator run, but none holds the Lease {{ $labels.name }}, so none does any work.
          Next: kubectl describe lease {{ $labels.name }} -n {{ or $labels.namespace "c5c3-system" }}
        runbook_url: docs/runbooks/CinderOperatorNoLeader.md
    # Go's limit is 90 % of the container's. The resident memory says little: it grows up to this limit with garbage.
    - alert: CinderOperatorMemoryHigh
      expr: |-
        (go_gc_heap_live_bytes + go_memory_classes_heap_stacks_bytes) / go_gc_gomemlimit_bytes > 0.6
        and ignoring (version) cinder_operator_build_info
      for: 15m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: cinder-operator will soon run out of memory
        description: >-
          The fleet needs {{ $value | humanizePercentage }} of the memory that cinder-operator may use. Raise its memory limit.
          Next: kubectl describe pods -n {{ or $labels.namespace "c5c3-system" }} -l app.kubernetes.io/name=cinder-operator
        runbook_url: docs/runbooks/CinderOperatorMemoryHigh.md
    # Errors that a condition of a Cinder reports are those of CinderNotReady.
    - alert: CinderOperatorReconcileErrors
      expr: |-
        sum by (controller) (
          rate(controller_runtime_reconcile_errors_total{controller=~"cinder|cinderbackend|cinderbackupbackend|orphans"}[10m])
        ) > 0
        unless on (controller)
          label_replace(cinder_operator_cinder_unmet_condition_timestamp_seconds{reason="ReconcileError"}, "controller", "cinder", "", "")
      for: 30m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: Controller {{ $labels.controller }} of cinder-operator fails again and again
        description: >-
          Controller {{ $labels.controller }} has returned errors for 30 minutes that no Cinder reports in its conditions.
          Statuses may be out of date. Next: kubectl logs -n c5c3-system -l app.kubernetes.io/name=cinder-operator --tail=-1 | grep '"level":"error"'
        runbook_url: docs/runbooks/CinderOperatorReconcileErrors.md
    - alert: CinderCRDsOutdated
      expr: count(max by (crd) (cinder_operator_crd_missing_fields) > 0) > 0
      for: 30m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: CustomResourceDefinitions on the hub are older than cinder-operator
        description: >-
          These CustomResourceDefinitions lack fields that cinder-operator knows:
          {{- range query "max by (crd) (cinder_operator_crd_missing_fields) > 0" }} {{ .Labels.crd }}{{ end }}.
          The hub drops these fields from every object without an error.
          Next: kubectl apply --server-side --force-conflicts -f config/crd
        runbook_url: docs/runbooks/CinderCRDsOutdated.md
    - alert: CinderWebhookCertificateExpires
      expr: min by (namespace) (cinder_operator_webhook_certificate_expiry_timestamp_seconds) - time() < 14 * 24 * 60 * 60
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: The certificate of cinder-operator is not renewed
        description: >-
          The certificate of the metrics and the admission webhooks expires in {{ $value | humanizeDuration }}. Then
          Prometheus cannot read the metrics, and with webhooks the hub refuses every change of a Cinder. Next: kubectl logs -n c5c3-system -l app.kubernetes.io/name=cinder-operator --tail=-1 | grep certificate
        runbook_url: docs/runbooks/CinderWebhookCertificateExpires.md

  - name: cinder-operator-clusters
    rules:
    - alert: CinderTargetClusterDown
      expr: max by (cluster) (cinder_operator_target_cluster_up) == 0
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: Target cluster {{ $labels.cluster }} cannot be used
        description: >-
          cinder-operator has had no connection to target cluster {{ $labels.cluster }} for 5 minutes
          {{- with printf "cinder_operator_target_cluster_unmet_condition_timestamp_seconds{type='Ready', cluster='%s'}" $labels.cluster | query }} ({{ . | first | label "reason" }}){{ end }}.
          Cinder services there go on as they are, but nothing repairs or updates them.
          Next: kubectl describe targetcluster {{ $labels.cluster }} -n c5c3-clusters
        runbook_url: docs/runbooks/CinderTargetClusterDown.md
    - alert: CinderTargetClusterUnstable
      expr: |-
        sum by (cluster) (
          increase(cinder_operator_target_cluster_reconnects_total{reason=~"Unreachable|Unauthorized|CacheSyncFailed"}[1h])
        ) > 4
        unless on (cluster) cinder_operator_target_cluster_up == 0
      keep_firing_for: 15m
      labels:
        severity: warning
      annotations:
        summary: The connection to target cluster {{ $labels.cluster }} is lost again and again
        description: >-
          cinder-operator lost target cluster {{ $labels.cluster }} {{ $value | printf "%.0f" }} times within an hour.
          Next: kubectl get events -n c5c3-clusters | grep {{ $labels.cluster }}
        runbook_url: docs/runbooks/CinderTargetClusterUnstable.md
    - alert: CinderTargetClusterNotRegistered
      expr: |-
        count by (target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type="SecretsReady", reason="TargetClusterUnavailable", target_cluster!=""}
        )
        unless on (target_cluster)
          label_replace(cinder_operator_target_cluster_up, "target_cluster", "$1", "cluster", "(.+)")
      for: 15m
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: Target cluster {{ $labels.target_cluster }} is not registered, but Cinders name it
        description: >-
          Target cluster {{ $labels.target_cluster }} is not registered on the hub. Cinders that name it: {{ $value }}. If one of them is
          deleted now, its services stay on that cluster.
          Next: kubectl get secrets,targetclusters -n c5c3-clusters
        runbook_url: docs/runbooks/CinderTargetClusterNotRegistered.md
    - alert: CinderChildrenAbandoned
      expr: |-
        max by (cluster) (cinder_operator_orphaned_children) > 0
        and on (cluster) cinder_operator_target_cluster_up == 1
      for: 15m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: Target cluster {{ $labels.cluster }} has objects of deleted Cinders
        description: >-
          Objects on target cluster {{ $labels.cluster }} whose Cinder is deleted on the hub: {{ $value }}. They may still serve
          volumes, and nobody updates them. Next, on {{ $labels.cluster }}: kubectl get deployments -A -l openstack.c5c3.io/owner-kind=Cinder
        runbook_url: docs/runbooks/CinderChildrenAbandoned.md

  - name: cinder-operator-cinders
    rules:
    # The connected clusters. The sample without a label is the hub.
    - record: cinder_operator:connected_clusters
      expr: |-
        label_replace(max by (cluster) (cinder_operator_target_cluster_up) == 1, "target_cluster", "$1", "cluster", "(.+)")
        or vector(1)
    - record: cinder_operator:stopped_cinders
      expr: |-
        count by (namespace, cinder, target_cluster) (cinder_operator_cinder_unmet_condition_timestamp_seconds{type="Ready", reason=~"Stopping|Stopped"}) # table: CinderStopped
    # Only what has worked counts, so that an installation wakes nobody. The alert itself carries that on after the hour.
    # A restart that waits for running work fails no request, and a deleted backend stops on purpose.
    # If the pods of the API are ready, only the operator's probe may be at fault.
    - alert: CinderUnavailable
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_service_state{service=~"scheduler|volume", state="NotReady"}
          and (
            cinder_operator_service_state
            and on (namespace, cinder, service, backend) last_over_time(cinder_operator_service_state{state!~"NotReady|Unknown"}[1h])
            or cinder_operator_service_state and on (namespace, cinder) ALERTS{alertname="CinderUnavailable", alertstate="firing"}
          )
          unless (
            cinder_operator_service_state{service="volume"}
            and on (namespace, cinder) cinder_operator_cinder_condition_cause{cause="WorkFinishing"}
          )
          unless on (namespace, backend) label_replace(cinder_operator_deletion_timestamp_seconds{kind="CinderBackend"}, "backend", "$1", "name", "(.+)")
          or
          cinder_operator_cinder_condition{type="CinderAPIReady"} == 0
          and on (namespace, cinder) cinder_operator_cinder_condition{type="DeploymentReady"} == 0
          and on (namespace, cinder) (
            max_over_time(cinder_operator_cinder_condition{type="CinderAPIReady"}[1h]) == 1
            or ALERTS{alertname="CinderUnavailable", alertstate="firing"}
          )
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) cinder_operator_cinder_unmet_condition_timestamp_seconds{type="ServicesUp", reason="DatabaseReadOnly"}
        unless on (namespace, cinder) cinder_operator:stopped_cinders
      for: 3m
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: Users of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} cannot get volumes
        description: >-
          The API, the scheduler or a volume service of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has had no working pod for 3 minutes.
          If its node has died, somebody must fence that node. Next: kubectl cinder status {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderUnavailable.md
    # The types are the parts of Ready, which a test compares with the API. Each part counts, because Ready names only the first one.
    - alert: CinderNotReady
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{
            type=~"SecretsReady|BackendsReady|BackupBackendReady|DatabaseReady|SchedulerReady|VolumeServicesReady|BackupServiceReady|DeploymentReady|DBPurgeReady|HTTPRouteReady|CinderAPIReady|HPAReady|VPAReady|NetworkPolicyReady",
            reason=~"WaitingForDeployment|WaitingForScheduler|WaitingForVolumeServices|WaitingForBackupService|APIUnhealthy|EndpointNotReady|ConnectionFailed|HealthCheckTimeout|HealthCheckFailed|NoBackends|MultipleBackupBackends|ClusterNotReady|WaitingForCertificate|HTTPRouteNotAccepted|BackendTLSNotAccepted|GatewayAPINotInstalled|Pending|NotAllReady|Paused|ReconcileError|TargetClusterUnavailable|SchemaCheckFailed|SchemaEmpty|SchemaOlder|SchemaNewer" # table: CinderNotReady
          }
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) cinder_operator_cinder_unmet_condition_timestamp_seconds{type="ServicesUp", reason="DatabaseReadOnly"}
        unless on (namespace, cinder) cinder_operator:stopped_cinders
        unless on (namespace, cinder) ALERTS{alertname="CinderUnavailable", alertstate="firing"}
      for: 15m # table: CinderNotReady
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: Cinder {{ $labels.namespace }}/{{ $labels.cinder }} is not Ready
        description: >-
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} on {{ if $labels.target_cluster }}target cluster {{ $labels.target_cluster }}{{ else }}the hub{{ end }} has not been Ready for 15 minutes
          {{- with printf "cinder_operator_cinder_unmet_condition_timestamp_seconds{type='Ready', namespace='%s', cinder='%s'}" $labels.namespace $labels.cinder | query }} ({{ . | first | label "reason" }}){{ end }}.
          Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderNotReady.md
    - alert: CinderNeedsAttention
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{
            type=~"SecretsReady|BackendsReady|BackupBackendReady|DatabaseReady|SchedulerReady|VolumeServicesReady|BackupServiceReady|DeploymentReady|DBPurgeReady|HTTPRouteReady|CinderAPIReady|HPAReady|VPAReady|NetworkPolicyReady",
            reason=~"ImageCheckFailed|DataCheckFailed|DBSyncFailed|ClusterSecretStoreUnsupported|SecretStoreNotReady|WaitingForDBCredentials|WaitingForServiceUserCredentials|WaitingForMessagingCredentials|ConfigError|WaitingForConfig|WaitingForBackends|WaitingForBackupBackend|WaitingForDatabase|DatabaseInUse|VPANotInstalled|VPAError|CapabilityProbeFailed" # table: CinderNeedsAttention NeedsPerson
          }
          or
          time() - cinder_operator_cinder_unmet_condition_timestamp_seconds{
            type!="Ready", reason=~"ImageCheckInProgress|DataCheckInProgress|DBSyncInProgress|DBRestoreInProgress|Moving" # table: CinderNeedsAttention InProgress
          } > 3600 # table: CinderNeedsAttention InProgress
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) cinder_operator:stopped_cinders
        unless on (namespace, cinder) ALERTS{alertname=~"CinderNotReady|CinderUnavailable", alertstate="firing"}
      for: 15m # table: CinderNeedsAttention NeedsPerson
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: Cinder {{ $labels.namespace }}/{{ $labels.cinder }} needs attention, but its services run
        description: >-
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} is not Ready
          {{- with printf "cinder_operator_cinder_unmet_condition_timestamp_seconds{type='Ready', namespace='%s', cinder='%s'}" $labels.namespace $labels.cinder | query }} ({{ . | first | label "reason" }}){{ end }}.
          Its services run, but changes may wait. Next: kubectl cinder status {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderNeedsAttention.md
    # A stop silences the three alerts above, so nobody may forget it.
    - alert: CinderStopped
      expr: cinder_operator:stopped_cinders and on (target_cluster) cinder_operator:connected_clusters
      for: 4h # table: CinderStopped
      labels:
        severity: warning
      annotations:
        summary: Cinder {{ $labels.namespace }}/{{ $labels.cinder }} is stopped
        description: >-
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has been stopped for 4 hours, so its users cannot get volumes.
          Next: kubectl cinder status {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderStopped.md
    # The types are the optional conditions of the API. They can follow from the fault of a Cinder that is not Ready.
    - alert: CinderSetupIncomplete
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{
            type=~"Registered|VolumeTypesReady|InternalTenantReady|NotificationsReady|LoadBalancerReady|VolumeTestPassed", reason!="ReportUnavailable"
          }
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) cinder_operator:stopped_cinders
        unless on (namespace, cinder) ALERTS{alertname=~"CinderNotReady|CinderUnavailable", alertstate="firing"}
      for: 20m # table: CinderSetupIncomplete
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: The setup of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} is incomplete, or its volume test fails
        description: >-
          For 20 minutes, the volume types, the registration in Keystone, the internal tenant, the notifications or the load balancer of
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} have not matched its spec, or its volume test has not passed. Existing volumes keep working.
          Next: kubectl cinder status {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderSetupIncomplete.md
    # A rollout that hangs is a workload that is not ready: CinderNotReady.
    - alert: CinderUpgradeStuck
      expr: |-
        (
          time() - max by (namespace, cinder, target_cluster) (
            cinder_operator_cinder_unmet_condition_timestamp_seconds{type="DatabaseReady", reason=~"DBBackupInProgress|ExpandInProgress|MigrateInProgress|UpgradeRollingUpdate|ContractInProgress"} # table: CinderUpgradeStuck InProgress
          ) > 3600 # table: CinderUpgradeStuck InProgress
          or
          time() - max by (namespace, cinder, target_cluster) (
            cinder_operator_cinder_unmet_condition_timestamp_seconds{type="DatabaseReady", reason=~"DBBackupFailed|ExpandFailed|MigrateFailed|ContractFailed|UpgradePathInvalid|UpgradeTargetChanged|DowngradeNotSupported|VersionParseError|ImageReleaseMismatch|StaleServices"} # table: CinderUpgradeStuck NeedsPerson
          ) > 10 * 60
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder)
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type=~"SchedulerReady|VolumeServicesReady|BackupServiceReady|DeploymentReady|CinderAPIReady"}
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: The upgrade of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} does not go on
        description: >-
          The upgrade of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has not gone on for {{ $value | humanizeDuration }}
          {{- with printf "cinder_operator_cinder_unmet_condition_timestamp_seconds{type='DatabaseReady', namespace='%s', cinder='%s'}" $labels.namespace $labels.cinder | query }} ({{ . | first | label "reason" }}){{ end }}.
          The installed release goes on serving. Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderUpgradeStuck.md
    - alert: CinderDBBackupOverdue
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type="DBBackupReady", reason=~"DBBackupOverdue|CronJobUnusable"} # table: CinderDBBackupOverdue
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 15m # table: CinderDBBackupOverdue
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: The database of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has no recent backup
        description: >-
          The CronJob that backs up the database of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} is overdue or cannot be used.
          A restore would forget all newer volumes. Next: kubectl cinder status {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderDBBackupOverdue.md
    - alert: CinderRestoreFailed
      expr: |-
        max by (namespace, cinder, backup_backend, target_cluster) (cinder_operator_backup_test_failed) > 0
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 15m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: The test of CinderBackupBackend {{ $labels.namespace }}/{{ $labels.backup_backend }} has failed
        description: >-
          Cinder {{ $labels.cinder }} could not back up or restore a test volume with CinderBackupBackend {{ $labels.namespace }}/{{ $labels.backup_backend }}.
          The backups of users may fail in the same way. Next: kubectl cinder backups -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderRestoreFailed.md
    # A target that has never passed counts from its first sample. A long "for" would begin again at each restart of the operator.
    - alert: CinderRestoreOverdue
      expr: |-
        max by (namespace, cinder, backup_backend, target_cluster) (cinder_operator_backup_test_failed) == 0
        and on (namespace, cinder, backup_backend) (
          time() - cinder_operator_backup_test_last_restore_timestamp_seconds > 3 * 86400
          or
          last_over_time(cinder_operator_backup_test_failed[1d] offset 3d)
          unless on (namespace, cinder, backup_backend) cinder_operator_backup_test_last_restore_timestamp_seconds
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) cinder_operator:stopped_cinders
      for: 1h
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: CinderBackupBackend {{ $labels.namespace }}/{{ $labels.backup_backend }} has no recent proof of a restore
        description: >-
          For three days, no test of Cinder {{ $labels.cinder }} has restored the right bytes from CinderBackupBackend {{ $labels.namespace }}/{{ $labels.backup_backend }}.
          Next: kubectl cinder backups -n {{ $labels.namespace }} -o yaml
        runbook_url: docs/runbooks/CinderRestoreOverdue.md
    # The purge runs once a day by default: a second run has failed as well.
    - alert: CinderDBPurgeFailing
      expr: |-
        time() - max by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type="DBPurgeReady", reason="DBPurgeJobFailed"}
        ) > 25 * 60 * 60
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: The database purge of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} fails
        description: >-
          Every purge of deleted rows in the database of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has failed for
          {{ $value | humanizeDuration }}. The database grows. Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderDBPurgeFailing.md
    # A detach can wait for a window or a wave, and has an hour after the wait. The metrics do not say which change waits, so
    # remaining volumes and a failed Job always count.
    - alert: CinderBackendDetachStuck
      expr: |-
        time() - max by (namespace, cinder, name, target_cluster) (
          cinder_operator_deletion_timestamp_seconds{kind="CinderBackend"}
        ) > 60 * 60
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, name) (
          cinder_operator_deletion_timestamp_seconds{kind="CinderBackend"}
          and on (namespace, cinder)
            last_over_time(cinder_operator_cinder_unmet_condition_timestamp_seconds{type="UpToDate", reason=~"WaitingFor(Window|Wave|Idle)|InvalidWindow"}[1h])
          unless on (namespace, name) label_replace(cinder_operator_backend_volumes > 0, "name", "$1", "backend", "(.+)")
          unless on (namespace, cinder) cinder_operator_cinder_unmet_condition_timestamp_seconds{reason="ServiceRemoveJobFailed"}
        )
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: CinderBackend {{ $labels.namespace }}/{{ $labels.name }} is deleted but cannot be detached
        description: >-
          CinderBackend {{ $labels.namespace }}/{{ $labels.name }} was deleted {{ $value | humanizeDuration }} ago, and Cinder
          {{ $labels.cinder }} has not let go of it. It may still have volumes.
          Next: kubectl describe cinderbackend {{ $labels.name }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderBackendDetachStuck.md
    - alert: CinderDeletionStuck
      expr: |-
        time() - max by (namespace, cinder, target_cluster) (
          cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        ) > 3600 # table: CinderDeletionStuck
        and on (target_cluster) cinder_operator:connected_clusters
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: Cinder {{ $labels.namespace }}/{{ $labels.cinder }} is deleted but does not go
        description: >-
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} was deleted {{ $value | humanizeDuration }} ago, and something
          still holds it. Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderDeletionStuck.md
    - alert: CinderSharedDatabase
      expr: |-
        max by (namespace, cinder, target_cluster) (cinder_operator_cinder_shared_connection{kind="database"})
        and on (target_cluster) cinder_operator:connected_clusters
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: Cinder {{ $labels.namespace }}/{{ $labels.cinder }} shares its database
        description: >-
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} shares its database with another Cinder.
          Each treats all volumes in it as its own. Next: kubectl cinder health
        runbook_url: docs/runbooks/CinderSharedDatabase.md
    - alert: CinderSharedVirtualHost
      expr: |-
        max by (namespace, cinder, target_cluster) (cinder_operator_cinder_shared_connection{kind="vhost"})
        and on (target_cluster) cinder_operator:connected_clusters
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: Cinder {{ $labels.namespace }}/{{ $labels.cinder }} shares its virtual host
        description: >-
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} shares its virtual host with another Cinder.
          Requests reach the services of the wrong Cinder. Next: kubectl cinder health
        runbook_url: docs/runbooks/CinderSharedVirtualHost.md
    - alert: CinderSharedExport
      expr: |-
        max by (namespace, cinder, target_cluster) (cinder_operator_cinder_shared_connection{kind="export"})
        and on (target_cluster) cinder_operator:connected_clusters
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: Cinder {{ $labels.namespace }}/{{ $labels.cinder }} shares an NFS export
        description: >-
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} shares an NFS export with another Cinder.
          Each offers all free space of the export. Next: kubectl cinder health
        runbook_url: docs/runbooks/CinderSharedExport.md
    # A pod that is not ready, as in a rollout, is left to CinderUnavailable and CinderNotReady. No rollout makes the database read-only.
    - alert: CinderServiceDown
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type="ServicesUp", reason=~"DatabaseReadOnly|LockServerUnavailable"}
          or
          (
            cinder_operator_service_state{state=~"Down|UnknownToScheduler"}
            or
            cinder_operator_cinder_unmet_condition_timestamp_seconds{type="ServicesUp", reason="SchedulerNotAnswering"}
          )
          unless on (namespace, cinder)
            cinder_operator_cinder_unmet_condition_timestamp_seconds{type=~"SchedulerReady|VolumeServicesReady|BackupServiceReady", reason!="ServiceRemoveJobFailed"}
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 3m # table: CinderServiceDown
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: A service of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} is down
        description: >-
          A service of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has not worked for 3 minutes
          {{- with printf "cinder_operator_cinder_unmet_condition_timestamp_seconds{type='ServicesUp', reason=~'DatabaseReadOnly|LockServerUnavailable|SchedulerNotAnswering', namespace='%s', cinder='%s'}" $labels.namespace $labels.cinder | query }} ({{ . | first | label "reason" }}){{ end }}.
          {{- range printf "cinder_operator_service_state{state=~'Down|UnknownToScheduler', namespace='%s', cinder='%s'}" $labels.namespace $labels.cinder | query | sortByLabel "backend" }} The {{ .Labels.service }} service{{ with .Labels.backend }} of {{ . }}{{ end }} is {{ .Labels.state }}.{{ end }}
          Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderServiceDown.md
    # A backend without a ready pod may be in a rollout. If all backends are down, CinderServiceDown fires.
    - record: cinder_operator:cinders_without_available_backend
      expr: |-
        count by (namespace, cinder, target_cluster) (cinder_operator_service_state{service="volume", state=~"Disabled|Frozen|Full"})
        unless on (namespace, cinder) cinder_operator_service_state{service="volume", state=~"Up|Running|NotReady|Unknown"}
    - alert: CinderNoBackendAvailable
      expr: |-
        cinder_operator:cinders_without_available_backend
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 3m
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: No backend of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} takes new volumes
        description: >-
          No backend of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has taken new volumes for 3 minutes.
          {{- range printf "cinder_operator_service_state{service='volume', namespace='%s', cinder='%s'}" $labels.namespace $labels.cinder | query | sortByLabel "backend" }} {{ .Labels.backend }} is {{ .Labels.state }}.{{ end }}
          Next: kubectl get cinderbackends -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderNoBackendAvailable.md
    # The higher of two shares counts, and label_replace keeps them apart. Reserved space can make a pool Full below the threshold.
    - alert: CinderPoolNearlyFull
      expr: |-
        max by (namespace, cinder, backend, target_cluster) (
          label_replace(1 - cinder_operator_backend_free_bytes / (cinder_operator_backend_capacity_bytes > 0), "share", "used", "", "")
          or
          cinder_operator_backend_provisioned_bytes / (cinder_operator_backend_provision_limit_bytes > 0)
          or
          cinder_operator_service_state{service="volume", state="Full"}
        ) >= 0.85
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) cinder_operator:cinders_without_available_backend
      for: 15m # table: CinderPoolNearlyFull
      keep_firing_for: 15m
      labels:
        severity: warning
      annotations:
        summary: The pool of CinderBackend {{ $labels.namespace }}/{{ $labels.backend }} is nearly full
        description: >-
          The pool of CinderBackend {{ $labels.namespace }}/{{ $labels.backend }} of Cinder {{ $labels.cinder }} is {{ $value | humanizePercentage }} full.
          A full pool takes no new volumes. Next: kubectl get cinderbackends -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderPoolNearlyFull.md
    # The operator decides what a high share is, so that the alert, the status and the plugin agree.
    - alert: CinderRequestsFailing
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type="VolumesHealthy", reason="RequestsFailing"}
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 1m # table: CinderRequestsFailing
      keep_firing_for: 5m
      labels:
        severity: critical
      annotations:
        summary: Requests of the users of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} fail
        description: >-
          In Cinder {{ $labels.namespace }}/{{ $labels.cinder }}, a high share of API requests, or of new volumes, snapshots or backups
          has failed in the last 10 minutes. Next: kubectl cinder status {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderRequestsFailing.md
    - alert: CinderWorkStuck
      expr: |-
        sum by (namespace, cinder, target_cluster) (max by (namespace, cinder, target_cluster, kind) (cinder_operator_work_stuck)) > 0
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 5m # table: CinderWorkStuck
      keep_firing_for: 15m
      labels:
        severity: warning
      annotations:
        summary: Operations of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} are stuck
        description: >-
          Volumes, snapshots or backups of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} whose operation does not end: {{ $value }}.
          Their users cannot change them. Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderWorkStuck.md
    - alert: CinderVolumesStranded
      expr: |-
        max by (namespace, cinder, target_cluster) (cinder_operator_volumes_stranded) > 0
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 30m # table: CinderVolumesStranded
      keep_firing_for: 15m
      labels:
        severity: warning
      annotations:
        summary: Volumes of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} have no volume service
        description: >-
          Volumes of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} on a host without a volume service: {{ $value }}.
          Nobody can attach or delete them. Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderVolumesStranded.md
    # One image is one cause, so the alert has no label for the guard or the service.
    - alert: CinderGuardMissing
      expr: |-
        count by (namespace, cinder, target_cluster) (max by (namespace, cinder, target_cluster, correction) (cinder_operator_missing_guard))
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 15m
      keep_firing_for: 15m
      labels:
        severity: warning
      annotations:
        summary: Services of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} miss a guard
        description: >-
          Guards that services of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} cannot run with their image: {{ $value }}.
          The services refuse the guarded operations for the volumes at risk. Next: kubectl cinder status {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderGuardMissing.md
    # A Cinder whose reporter is switched off has no such conditions. One with an outage may have no database to report on.
    - alert: CinderReportStale
      expr: |-
        count by (namespace, cinder, target_cluster) (cinder_operator_cinder_unmet_condition_timestamp_seconds{reason="ReportUnavailable"})
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) cinder_operator:stopped_cinders
        unless on (namespace, cinder) ALERTS{alertname=~"CinderNotReady|CinderUnavailable"}
      for: 15m # table: CinderReportStale
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: The hub has no fresh report of Cinder {{ $labels.namespace }}/{{ $labels.cinder }}
        description: >-
          The hub has had no fresh report of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} for 15 minutes. The alerts about its services,
          pools and volumes cannot fire. Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderReportStale.md

  # The forecast reads a week of samples, so it runs less often.
  - name: cinder-operator-forecasts
    interval: 4m
    rules:
    # "max by" continues the series of a former leader. With less than three days of data, one large volume looks like a trend.
    - alert: CinderPoolFillingUp
      expr: |-
        min by (namespace, cinder, backend, target_cluster) (
          label_replace(
            max by (namespace, cinder, backend, target_cluster) (cinder_operator_backend_free_bytes)
            / (deriv(max by (namespace, cinder, backend, target_cluster) (cinder_operator_backend_capacity_bytes - cinder_operator_backend_free_bytes)[7d:1h]) > 0),
            "share", "used", "", ""
          )
          or
          max by (namespace, cinder, backend, target_cluster) (clamp_min(cinder_operator_backend_provision_limit_bytes - cinder_operator_backend_provisioned_bytes, 0))
          / (deriv(max by (namespace, cinder, backend, target_cluster) (cinder_operator_backend_provisioned_bytes)[7d:1h]) > 0)
        ) / 86400 < 30
        and on (namespace, backend) count_over_time(count by (namespace, backend) (cinder_operator_backend_free_bytes or cinder_operator_backend_provisioned_bytes)[7d:1h]) > 72
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) cinder_operator:cinders_without_available_backend
        unless on (namespace, backend) ALERTS{alertname="CinderPoolNearlyFull", alertstate="firing"}
      for: 1h
      keep_firing_for: 1h
      labels:
        severity: warning
      annotations:
        summary: The pool of CinderBackend {{ $labels.namespace }}/{{ $labels.backend }} will be full within 30 days
        description: >-
          If it grows as in the last 7 days, the pool of CinderBackend {{ $labels.namespace }}/{{ $labels.backend }} of Cinder {{ $labels.cinder }} is full in {{ $value | printf "%.0f" }} days.
          Next: kubectl get cinderbackends -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderPoolFillingUp.md

  - name: cinder-operator-rollouts
    rules:
    - alert: CinderRolloutStopped
      expr: max by (rollout) (cinder_operator_rollout_phase{phase="Stopped"})
      for: 5m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: CinderRollout {{ $labels.rollout }} has stopped
        description: >-
          CinderRollout {{ $labels.rollout }} has stopped
          {{- with printf "cinder_operator_rollout_phase{phase='Stopped', wave!='', rollout='%s'}" $labels.rollout | query }} in wave {{ . | first | label "wave" }}{{ end }}.
          The other Cinders {{ if eq $labels.rollout "operator-update" }}keep the pods of the previous operator{{ else }}do not get their changes{{ end }}
          until you act. Next: kubectl cinder rollout status {{ $labels.rollout }}
        runbook_url: docs/runbooks/CinderRolloutStopped.md
    # last_over_time bridges a restart of the operator, which would start the day again.
    - alert: CinderRolloutNeedsApproval
      expr: max by (rollout) (last_over_time(cinder_operator_rollout_phase{phase="WaitingForApproval"}[10m]))
      for: 24h
      labels:
        severity: warning
      annotations:
        summary: CinderRollout {{ $labels.rollout }} needs an approval
        description: >-
          CinderRollout {{ $labels.rollout }} has needed an approval for a day. Review the changes, and approve or revert them.
          Next: kubectl cinder rollout approve {{ $labels.rollout }} --dry-run
        runbook_url: docs/runbooks/CinderRolloutNeedsApproval.md
    - alert: CinderRolloutSuspended
      expr: |-
        max by (rollout) (last_over_time(cinder_operator_rollout_phase{phase="Suspended"}[10m]))
        and on (rollout) last_over_time(cinder_operator_rollout_cinders{state="waiting"}[10m]) > 0
      for: 24h
      labels:
        severity: warning
      annotations:
        summary: Changes wait for the suspended CinderRollout {{ $labels.rollout }}
        description: >-
          Changes have waited for a day, because CinderRollout {{ $labels.rollout }} is suspended.
          Next, to let them go: kubectl cinder rollout resume {{ $labels.rollout }}
        runbook_url: docs/runbooks/CinderRolloutSuspended.md
    # A rebuilt hub may get its rollouts some minutes after its Cinders.
    - alert: CinderRolloutMissing
      expr: count by (rollout) (max by (rollout, namespace, cinder) (cinder_operator_waiting_change{rollout_state="Missing"}))
      for: 15m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: Changes wait for the missing CinderRollout {{ $labels.rollout }}
        description: >-
          CinderRollout {{ $labels.rollout }} is deleted, or does not name a namespace any more. Cinders whose changes wait for it: {{ $value }}.
          Restore it, or free them. Next: kubectl cinder rollout forget {{ $labels.rollout }} --dry-run
        runbook_url: docs/runbooks/CinderRolloutMissing.md
    # This covers every wait that has no alert of its own. The time is that of the condition, because an edit gives a change a new time.
    - alert: CinderChangeOverdue
      expr: |-
        time() - min by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type="UpToDate", reason=~"WaitingForWindow|WaitingForWave|WaitingForIdle|Paused|UpgradeHeld|ChangeInProgress"} # table: CinderChangeOverdue
        ) > 1209600 # table: CinderChangeOverdue
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
        unless on (namespace, cinder) ALERTS{alertname=~"CinderNotReady|CinderUnavailable|CinderNeedsAttention|CinderUpgradeStuck", alertstate="firing"}
        unless on (namespace, cinder) (cinder_operator_waiting_change and on (rollout) ALERTS{alertname=~"CinderRollout.+", alertstate="firing"})
      for: 15m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: A change of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has waited for two weeks
        description: >-
          Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has not been up to date for {{ $value | humanizeDuration }}
          {{- with printf "cinder_operator_cinder_unmet_condition_timestamp_seconds{type='UpToDate', namespace='%s', cinder='%s'}" $labels.namespace $labels.cinder | query }} ({{ . | first | label "reason" }}){{ end }}.
          Next: kubectl cinder status {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderChangeOverdue.md
    - alert: CinderAPIOpen
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type="APIProtected", reason="AccessUndecided"}
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 15m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: Every pod is an administrator of Cinder {{ $labels.namespace }}/{{ $labels.cinder }}
        description: >-
          The API of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has no Keystone. Set spec.api.allowUnauthenticated to false
          to refuse other pods, or to true to keep it open. Updates of the operator wait until then.
          Next: kubectl edit cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderAPIOpen.md
    - alert: CinderMaintenanceWindowInvalid
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{type="UpToDate", reason="InvalidWindow"}
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 15m
      keep_firing_for: 5m
      labels:
        severity: warning
      annotations:
        summary: Cinder {{ $labels.namespace }}/{{ $labels.cinder }} has an invalid maintenance window
        description: >-
          A maintenance window of Cinder {{ $labels.namespace }}/{{ $labels.cinder }} is invalid. A change waits until you correct it.
          Next: kubectl describe cinder {{ $labels.cinder }} -n {{ $labels.namespace }}
        runbook_url: docs/runbooks/CinderMaintenanceWindowInvalid.md
