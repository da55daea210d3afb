# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The alerts of the operator. docs/how-to/watch-with-prometheus.md says how to switch them on, and docs/runbooks has a page
# for each. One cause is one alert: while a cluster is down, no alert of a Cinder there fires.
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
    # The reasons left out have alerts of their own below.
    - alert: CinderNotReady
      expr: |-
        count by (namespace, cinder, target_cluster) (
          cinder_operator_cinder_unmet_condition_timestamp_seconds{
            type!~"Ready|ExtraConfigHealthy|DeletionProtected",
            reason!~"(Expand|Migrate|Contract)(InProgress|Failed)|Upgrade.+|DowngradeNotSupported|VersionParseError|ImageReleaseMismatch|DBPurgeJobFailed|ServiceRemoveJobFailed"
          }
        )
        and on (target_cluster) cinder_operator:connected_clusters
        unless on (namespace, cinder) cinder_operator_deletion_timestamp_seconds{kind="Cinder"}
      for: 15m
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
    # A rollout that hangs is a workload that is not ready: CinderNotReady.
    - alert: CinderUpgradeStuck
      expr: |-
        (
          time() - max by (namespace, cinder, target_cluster) (
            cinder_operator_cinder_unmet_condition_timestamp_seconds{type="DatabaseReady", reason=~"(Expand|Migrate|Contract)InProgress|UpgradeRollingUpdate"}
          ) > 60 * 60
          or
          time() - max by (namespace, cinder, target_cluster) (
            cinder_operator_cinder_unmet_condition_timestamp_seconds{type="DatabaseReady", reason=~"(Expand|Migrate|Contract)Failed|Upgrade(PathInvalid|TargetChanged)|DowngradeNotSupported|VersionParseError|ImageReleaseMismatch"}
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
    - alert: CinderBackendDetachStuck
      expr: |-
        time() - max by (namespace, cinder, name, target_cluster) (
          cinder_operator_deletion_timestamp_seconds{kind="CinderBackend"}
        ) > 60 * 60
        and on (target_cluster) cinder_operator:connected_clusters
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
        ) > 60 * 60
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
