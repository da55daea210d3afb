# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Unit tests of the alerts, for promtool. The clock starts at 0, so a timestamp of 0 is the start of the test. Each query
# lists every alert that fires: a scenario also proves that one cause is one alert.
rule_files: [rules.yaml]
evaluation_interval: 1m
# Without an order promtool picks one at random, and alerts that read a rule of another group fire a minute late.
group_eval_order: [cinder-operator, cinder-operator-clusters, cinder-operator-cinders, cinder-operator-forecasts, cinder-operator-rollouts]
tests:
- name: CinderOperatorDown fires after 5 minutes without an operator
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1 1 stale'}
  promql_expr_test:
  - {eval_time: 6m, expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})'}
  - {eval_time: 7m, expr: *firing, exp_samples: [{labels: '{alertname="CinderOperatorDown"}', value: 1}]}

- name: CinderOperatorNoLeader fires after 5 minutes in which no replica leads
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'leader_election_master_status{name="cinder-operator.c5c3.io", pod="a"}', values: '1 1 0x60'}
  - {series: 'leader_election_master_status{name="cinder-operator.c5c3.io", pod="b"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 6m, expr: *firing}
  - {eval_time: 7m, expr: *firing, exp_samples: [{labels: '{alertname="CinderOperatorNoLeader"}', value: 1}]}

- name: CinderOperatorMemoryHigh fires after 15 minutes above 60 % of the limit, and only for the operator
  input_series:
  - {series: 'cinder_operator_build_info{version="v1", pod="a"}', values: '1x60'}
  - {series: 'go_gc_heap_live_bytes{pod="a"}', values: '40x9 45x60'}
  - {series: 'go_memory_classes_heap_stacks_bytes{pod="a"}', values: '20x60'}
  - {series: 'go_gc_gomemlimit_bytes{pod="a"}', values: '100x60'}
  - {series: 'go_gc_heap_live_bytes{pod="other"}', values: '70x60'}
  - {series: 'go_memory_classes_heap_stacks_bytes{pod="other"}', values: '20x60'}
  - {series: 'go_gc_gomemlimit_bytes{pod="other"}', values: '100x60'}
  promql_expr_test:
  - {eval_time: 24m, expr: *firing}
  - {eval_time: 25m, expr: *firing, exp_samples: [{labels: '{alertname="CinderOperatorMemoryHigh"}', value: 1}]}

- name: CinderOperatorReconcileErrors fires after 30 minutes of errors that no Cinder reports
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'controller_runtime_reconcile_errors_total{controller="cinderbackend"}', values: '0+1x120'}
  promql_expr_test:
  - {eval_time: 30m, expr: *firing}
  - {eval_time: 31m, expr: *firing, exp_samples: [{labels: '{alertname="CinderOperatorReconcileErrors"}', value: 1}]}

- name: CinderOperatorReconcileErrors leaves the errors that a Cinder reports to CinderNotReady
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'controller_runtime_reconcile_errors_total{controller="cinder"}', values: '0+1x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="", type="HPAReady", reason="ReconcileError"}', values: '0x120'}
  promql_expr_test:
  - {eval_time: 90m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNotReady"}', value: 1}]}

- name: CinderOperatorReconcileErrors speaks of other controllers while a Cinder reports errors
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'controller_runtime_reconcile_errors_total{controller="cinder"}', values: '0+1x120'}
  - {series: 'controller_runtime_reconcile_errors_total{controller="orphans"}', values: '0+1x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="", type="HPAReady", reason="ReconcileError"}', values: '0x120'}
  promql_expr_test:
  - eval_time: 90m
    expr: *firing
    exp_samples:
    - {labels: '{alertname="CinderNotReady"}', value: 1}
    - {labels: '{alertname="CinderOperatorReconcileErrors"}', value: 1}

- name: CinderCRDsOutdated fires after 30 minutes, once for all of them
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_crd_missing_fields{crd="cinders.example.org"}', values: '2x60'}
  - {series: 'cinder_operator_crd_missing_fields{crd="cinderbackends.example.org"}', values: '1x60'}
  - {series: 'cinder_operator_crd_missing_fields{crd="targetclusters.example.org"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 29m, expr: *firing}
  - {eval_time: 30m, expr: *firing, exp_samples: [{labels: '{alertname="CinderCRDsOutdated"}', value: 1}]}

- name: CinderWebhookCertificateExpires fires when the certificate has been good for less than 14 days for an hour
  # It ends after 14 days and 10 minutes.
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_webhook_certificate_expiry_timestamp_seconds', values: '1210200x120'}
  promql_expr_test:
  - {eval_time: 70m, expr: *firing}
  - {eval_time: 71m, expr: *firing, exp_samples: [{labels: '{alertname="CinderWebhookCertificateExpires"}', value: 1}]}

- name: CinderTargetClusterDown fires after 5 minutes, alone, whatever is wrong with the Cinders there
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x180'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-1", source="Secret"}', values: '0x180'}
  - {series: 'cinder_operator_target_cluster_unmet_condition_timestamp_seconds{cluster="edge-1", type="Ready", reason="Unreachable"}', values: '0x180'}
  - {series: 'cinder_operator_orphaned_children{cluster="edge-1"}', values: '3x180'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="CinderBackend", name="b", namespace="n", cinder="a", target_cluster="edge-1"}', values: '0x180'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="Cinder", name="d", namespace="n", cinder="d", target_cluster="edge-1"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="edge-1", type="SecretsReady", reason="TargetClusterUnavailable"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="edge-1", type="DatabaseReady", reason="ExpandFailed"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="edge-1", type="DBPurgeReady", reason="DBPurgeJobFailed"}', values: '-100000x180'}
  promql_expr_test:
  - {eval_time: 4m, expr: *firing}
  - {eval_time: 5m, expr: *firing, exp_samples: [{labels: '{alertname="CinderTargetClusterDown"}', value: 1}]}
  - {eval_time: 170m, expr: *firing, exp_samples: [{labels: '{alertname="CinderTargetClusterDown"}', value: 1}]}
  alert_rule_test:
  - eval_time: 5m
    alertname: CinderTargetClusterDown
    exp_alerts:
    - exp_labels: {severity: critical, cluster: edge-1}
      exp_annotations:
        summary: Target cluster edge-1 cannot be used
        description: "cinder-operator has had no connection to target cluster edge-1 for 5 minutes (Unreachable). Cinder services there go on as they are, but nothing repairs or updates them. Next: kubectl describe targetcluster edge-1 -n c5c3-clusters"
        runbook_url: docs/runbooks/CinderTargetClusterDown.md

- name: CinderTargetClusterDown does not fire for a blip, and a restart of the operator ends no alert
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-1", source="Secret"}', values: '1 0x3 1x60'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-2", source="Secret"}', values: '0x10 stale _ 0x60'}
  promql_expr_test:
  - {eval_time: 5m, expr: 'ALERTS{alertstate="firing", cluster="edge-1"}'}
  - {eval_time: 12m, expr: *firing, exp_samples: [{labels: '{alertname="CinderTargetClusterDown"}', value: 1}]}

- name: CinderTargetClusterUnstable fires when the connection was lost more than 4 times within an hour
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-1", source="Secret"}', values: '1x120'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-2", source="Secret"}', values: '1x120'}
  - {series: 'cinder_operator_target_cluster_reconnects_total{cluster="edge-1", reason="Unreachable"}', values: '0x9 1x9 2x9 3x9 4x9 6x60'}
  - {series: 'cinder_operator_target_cluster_reconnects_total{cluster="edge-2", reason="Changed"}', values: '0+1x120'}
  promql_expr_test:
  - {eval_time: 49m, expr: *firing}
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderTargetClusterUnstable"}', value: 1}]}

- name: CinderTargetClusterNotRegistered fires after 15 minutes, once for all Cinders that name the cluster
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="edge-9", type="SecretsReady", reason="TargetClusterUnavailable"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="edge-9", type="SecretsReady", reason="TargetClusterUnavailable"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderTargetClusterNotRegistered"}', value: 1}]}
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderTargetClusterNotRegistered"}', value: 1}]}

- name: CinderChildrenAbandoned fires after 15 minutes
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-1", source="Secret"}', values: '1x60'}
  - {series: 'cinder_operator_orphaned_children{cluster="edge-1"}', values: '7x60'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderChildrenAbandoned"}', value: 1}]}

- name: CinderNotReady fires after 15 minutes, on the hub and on a target
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-1", source="Secret"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="edge-1", type="Ready", reason="APIUnhealthy"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="edge-1", type="CinderAPIReady", reason="APIUnhealthy"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="DeploymentReady", reason="Pending"}', values: '0x60'}
  # It recovers in time, and comes back.
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="", type="SchedulerReady", reason="WaitingForScheduler"}', values: '0x13 stale 900x10 stale'}
  # It tells of options that the user owns, and makes no Cinder unready.
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="d", namespace="n", target_cluster="", type="ExtraConfigHealthy", reason="UnknownOptions"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNotReady"}', value: 2}]}
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNotReady"}', value: 2}]}
  alert_rule_test:
  - eval_time: 20m
    alertname: CinderNotReady
    exp_alerts:
    - exp_labels: {severity: critical, namespace: n, cinder: a, target_cluster: edge-1}
      exp_annotations:
        summary: Cinder n/a is not Ready
        description: "Cinder n/a on target cluster edge-1 has not been Ready for 15 minutes (APIUnhealthy). Next: kubectl describe cinder a -n n"
        runbook_url: docs/runbooks/CinderNotReady.md
    - exp_labels: {severity: critical, namespace: n, cinder: b}
      exp_annotations:
        summary: Cinder n/b is not Ready
        description: "Cinder n/b on the hub has not been Ready for 15 minutes. Next: kubectl describe cinder b -n n"
        runbook_url: docs/runbooks/CinderNotReady.md

- name: CinderNeedsAttention fires 15 minutes after a check has failed, and when a check has run for 75 minutes
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="DatabaseReady", reason="ImageCheckFailed"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="UpToDate", reason="UpgradeHeld"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="SecretsReady", reason="WaitingForDBCredentials"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="", type="BackendsReady", reason="DataCheckInProgress"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="", type="UpToDate", reason="UpgradeHeld"}', values: '0x120'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNeedsAttention"}', value: 2}]}
  - {eval_time: 75m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNeedsAttention"}', value: 2}]}
  - {eval_time: 76m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNeedsAttention"}', value: 3}]}

- name: A failed check hides no outage and no missing report
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="Ready", reason="DataCheckFailed"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="BackendsReady", reason="DataCheckFailed"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="DeploymentReady", reason="WaitingForDeployment"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="Ready", reason="DataCheckFailed"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="BackendsReady", reason="DataCheckFailed"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="ServicesUp", reason="ReportUnavailable"}', values: '0x120'}
  promql_expr_test:
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNotReady"}', value: 1}, {labels: '{alertname="CinderNeedsAttention"}', value: 1}, {labels: '{alertname="CinderReportStale"}', value: 1}]}

- name: CinderSetupIncomplete fires after 20 minutes for a Cinder that is Ready, and wakes nobody
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumeTypesReady", reason="SetupRefused"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="Registered", reason="SetupJobFailed"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="", type="InternalTenantReady", reason="SetupRefused"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="d", namespace="n", target_cluster="", type="NotificationsReady", reason="BusUnavailable"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 19m, expr: *firing}
  - {eval_time: 20m, expr: *firing, exp_samples: [{labels: '{alertname="CinderSetupIncomplete"}', value: 4}]}
  - {eval_time: 50m, expr: 'ALERTS{severity="critical"}'}

- name: CinderSetupIncomplete leaves a Cinder that is not Ready, and a missing report, to their alerts
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="DatabaseReady", reason="ClusterNotReady"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumeTypesReady", reason="SetupInProgress"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="NotificationsReady", reason="ReportUnavailable"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNotReady"}', value: 1}, {labels: '{alertname="CinderReportStale"}', value: 1}]}

- name: CinderUpgradeStuck fires 15 minutes after a phase failed
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="DatabaseReady", reason="ExpandFailed"}', values: '0x120'}
  promql_expr_test:
  - {eval_time: 15m, expr: *firing}
  - {eval_time: 16m, expr: *firing, exp_samples: [{labels: '{alertname="CinderUpgradeStuck"}', value: 1}]}

- name: CinderUpgradeStuck fires when a phase takes more than an hour, and leaves a rollout that hangs to CinderNotReady
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="DatabaseReady", reason="MigrateInProgress"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="DatabaseReady", reason="UpgradeRollingUpdate"}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="DeploymentReady", reason="WaitingForDeployment"}', values: '0x120'}
  promql_expr_test:
  - {eval_time: 65m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNotReady"}', value: 1}]}
  - {eval_time: 66m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNotReady"}', value: 1}, {labels: '{alertname="CinderUpgradeStuck"}', value: 1}]}

- name: CinderDBPurgeFailing fires when purges have failed for more than 25 hours
  # It has failed for 24 hours when the test begins.
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="DBPurgeReady", reason="DBPurgeJobFailed"}', values: '-86400x120'}
  promql_expr_test:
  - {eval_time: 65m, expr: *firing}
  - {eval_time: 66m, expr: *firing, exp_samples: [{labels: '{alertname="CinderDBPurgeFailing"}', value: 1}]}

- name: CinderBackendDetachStuck fires an hour after the deletion, alone when the removal has failed
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="CinderBackend", name="nfs", namespace="n", cinder="a", target_cluster=""}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumeServicesReady", reason="ServiceRemoveJobFailed"}', values: '0x120'}
  promql_expr_test:
  - {eval_time: 65m, expr: *firing}
  - {eval_time: 66m, expr: *firing, exp_samples: [{labels: '{alertname="CinderBackendDetachStuck"}', value: 1}]}

- name: CinderDeletionStuck fires an hour after the deletion, alone
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="Cinder", name="a", namespace="n", cinder="a", target_cluster=""}', values: '0x120'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="CinderBackend", name="nfs", namespace="n", cinder="a", target_cluster=""}', values: '0x120'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="SecretsReady", reason="WaitingForDBCredentials"}', values: '0x120'}
  promql_expr_test:
  - {eval_time: 65m, expr: *firing}
  - {eval_time: 66m, expr: *firing, exp_samples: [{labels: '{alertname="CinderDeletionStuck"}', value: 1}]}

- name: CinderSharedDatabase fires after 5 minutes, for the Cinders on connected clusters
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x10'}
  - {series: 'cinder_operator_cinder_shared_connection{cinder="a", namespace="n", target_cluster="", kind="database"}', values: '1x10'}
  - {series: 'cinder_operator_cinder_shared_connection{cinder="b", namespace="n", target_cluster="away", kind="database"}', values: '1x10'}
  promql_expr_test:
  - {eval_time: 4m, expr: *firing}
  - {eval_time: 5m, expr: *firing, exp_samples: [{labels: '{alertname="CinderSharedDatabase"}', value: 1}]}

- name: CinderSharedVirtualHost fires after 5 minutes, for the Cinders on connected clusters
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x10'}
  - {series: 'cinder_operator_cinder_shared_connection{cinder="a", namespace="n", target_cluster="", kind="vhost"}', values: '1x10'}
  - {series: 'cinder_operator_cinder_shared_connection{cinder="b", namespace="n", target_cluster="away", kind="vhost"}', values: '1x10'}
  promql_expr_test:
  - {eval_time: 4m, expr: *firing}
  - {eval_time: 5m, expr: *firing, exp_samples: [{labels: '{alertname="CinderSharedVirtualHost"}', value: 1}]}

- name: CinderSharedExport fires after 5 minutes, for the Cinders on connected clusters
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x10'}
  - {series: 'cinder_operator_cinder_shared_connection{cinder="a", namespace="n", target_cluster="", kind="export"}', values: '1x10'}
  - {series: 'cinder_operator_cinder_shared_connection{cinder="b", namespace="n", target_cluster="away", kind="export"}', values: '1x10'}
  promql_expr_test:
  - {eval_time: 4m, expr: *firing}
  - {eval_time: 5m, expr: *firing, exp_samples: [{labels: '{alertname="CinderSharedExport"}', value: 1}]}

- name: CinderServiceDown fires after 3 minutes, once for each Cinder
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="Down"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="rbd", state="UnknownToScheduler"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="ServicesUp", reason="ServiceDown"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="ServicesUp", reason="SchedulerNotAnswering"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 2m, expr: *firing}
  - {eval_time: 3m, expr: *firing, exp_samples: [{labels: '{alertname="CinderServiceDown"}', value: 2}]}
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderServiceDown"}', value: 2}]}
  alert_rule_test:
  - eval_time: 3m
    alertname: CinderServiceDown
    exp_alerts:
    - exp_labels: {severity: critical, namespace: n, cinder: a}
      exp_annotations:
        summary: A service of Cinder n/a is down
        description: "A service of Cinder n/a has not worked for 3 minutes. The volume service of nfs is Down. The volume service of rbd is UnknownToScheduler. Next: kubectl describe cinder a -n n"
        runbook_url: docs/runbooks/CinderServiceDown.md
    - exp_labels: {severity: critical, namespace: n, cinder: b}
      exp_annotations:
        summary: A service of Cinder n/b is down
        description: "A service of Cinder n/b has not worked for 3 minutes (SchedulerNotAnswering). Next: kubectl describe cinder b -n n"
        runbook_url: docs/runbooks/CinderServiceDown.md

- name: CinderServiceDown fires alone for a read-only database, which also makes the pods unready
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="ServicesUp", reason="DatabaseReadOnly"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="SchedulerReady", reason="WaitingForScheduler"}', values: '0x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="NotReady"}', values: '1x60'}
  promql_expr_test:
  - {eval_time: 5m, expr: *firing, exp_samples: [{labels: '{alertname="CinderServiceDown"}', value: 1}]}
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderServiceDown"}', value: 1}]}

- name: A pod that stays unready is CinderNotReady alone
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="Ready", reason="WaitingForScheduler"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="SchedulerReady", reason="WaitingForScheduler"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="ServicesUp", reason="SchedulerNotAnswering"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumesHealthy", reason="ReportUnavailable"}', values: '0x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="UnknownToScheduler"}', values: '1x60'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNotReady"}', value: 1}]}

- name: CinderUnavailable fires 3 minutes after the hub has seen the death of a node, alone, until the node is fenced
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="Up"}', values: '1x9 stale _x89 1x20'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="NotReady"}', values: '_x10 1x89 stale'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumeServicesReady", reason="WaitingForVolumeServices"}', values: '_x10 600x89 stale'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="ServicesUp", reason="ServiceDown"}', values: '_x10 600x89 stale'}
  promql_expr_test:
  - {eval_time: 12m, expr: *firing}
  - {eval_time: 13m, expr: *firing, exp_samples: [{labels: '{alertname="CinderUnavailable"}', value: 1}]}
  - {eval_time: 99m, expr: *firing, exp_samples: [{labels: '{alertname="CinderUnavailable"}', value: 1}]}
  - {eval_time: 110m, expr: *firing}

- name: CinderUnavailable fires for an API that has worked, but not for a new backend or a deleted one
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  - {series: 'cinder_operator_cinder_condition{cinder="a", namespace="n", target_cluster="", type="CinderAPIReady"}', values: '0x9 1x9 0x9'}
  - {series: 'cinder_operator_cinder_condition{cinder="a", namespace="n", target_cluster="", type="DeploymentReady"}', values: '0x9 1x9 0x9'}
  # Only the probe of this one fails.
  - {series: 'cinder_operator_cinder_condition{cinder="b", namespace="n", target_cluster="", type="CinderAPIReady"}', values: '1x9 0x19'}
  - {series: 'cinder_operator_cinder_condition{cinder="b", namespace="n", target_cluster="", type="DeploymentReady"}', values: '1x29'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="new", state="NotReady"}', values: '1x30'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="old", state="Disabled"}', values: '1 stale'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="old", state="NotReady"}', values: '_ 1x30'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{cinder="a", namespace="n", target_cluster="", kind="CinderBackend", name="old"}', values: '0x30'}
  promql_expr_test:
  - {eval_time: 22m, expr: 'count_over_time(ALERTS{alertname="CinderUnavailable", alertstate="firing"}[1h])'}
  - {eval_time: 23m, expr: *firing, exp_samples: [{labels: '{alertname="CinderUnavailable"}', value: 1}]}

- name: A rollout fires nothing
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x120'}
  # The volume service finishes its work for 12 minutes, and the scheduler needs 2 more to know it. The other backend is disabled.
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumeServicesReady", reason="WaitingForVolumeServices"}', values: '_ 0x12 stale'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="ServicesUp", reason="ServiceDown"}', values: '_ 0x12 stale'}
  - {series: 'cinder_operator_cinder_condition_cause{cinder="a", namespace="n", target_cluster="", type="VolumeServicesReady", cause="WorkFinishing"}', values: '_ 1x11 stale'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="NotReady"}', values: '_ 1x12 stale'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="UnknownToScheduler"}', values: '_x14 1 1 stale'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="Up"}', values: '1 stale _x14 1x45'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="old", state="Disabled"}', values: '1x60'}
  # The reporter restarts.
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumesHealthy", reason="ReportUnavailable"}', values: '0x3 stale'}
  promql_expr_test:
  - {eval_time: 60m, expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])'}

- name: A Cinder without a reporter fires nothing, nor do stale services or one disabled backend of two
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="Running"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="scheduler", backend="", state="Running"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="Upgradeable", reason="StaleServices"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="ServicesUp", reason="ServiceDisabled"}', values: '0x60'}
  - {series: 'cinder_operator_service_state{cinder="b", namespace="n", target_cluster="", service="volume", backend="nfs", state="Disabled"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="b", namespace="n", target_cluster="", service="volume", backend="rbd", state="Up"}', values: '1x60'}
  promql_expr_test:
  - {eval_time: 50m, expr: *firing}

- name: CinderUpgradeStuck fires alone when stale services hold an upgrade
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="Ready", reason="StaleServices"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="DatabaseReady", reason="StaleServices"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="Upgradeable", reason="StaleServices"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 15m, expr: *firing}
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderUpgradeStuck"}', value: 1}]}

- name: CinderNoBackendAvailable fires after 3 minutes, in place of CinderPoolNearlyFull
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", state="Disabled"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="rbd", state="Full"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="backup", backend="backups", state="Up"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="ServicesUp", reason="ServiceDisabled"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 2m, expr: *firing}
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderNoBackendAvailable"}', value: 1}]}
  alert_rule_test:
  - eval_time: 3m
    alertname: CinderNoBackendAvailable
    exp_alerts:
    - exp_labels: {severity: critical, namespace: n, cinder: a}
      exp_annotations:
        summary: No backend of Cinder n/a takes new volumes
        description: "No backend of Cinder n/a has taken new volumes for 3 minutes. nfs is Disabled. rbd is Full. Next: kubectl get cinderbackends -n n"
        runbook_url: docs/runbooks/CinderNoBackendAvailable.md

- name: CinderPoolNearlyFull fires after 15 minutes, for used space, provisioned space or a refusal by the scheduler
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_backend_capacity_bytes{cinder="a", namespace="n", target_cluster="", backend="used"}', values: '100x60'}
  - {series: 'cinder_operator_backend_free_bytes{cinder="a", namespace="n", target_cluster="", backend="used"}', values: '10x60'}
  - {series: 'cinder_operator_backend_provisioned_bytes{cinder="a", namespace="n", target_cluster="", backend="used"}', values: '100x60'}
  - {series: 'cinder_operator_backend_provision_limit_bytes{cinder="a", namespace="n", target_cluster="", backend="used"}', values: '2000x60'}
  - {series: 'cinder_operator_backend_capacity_bytes{cinder="a", namespace="n", target_cluster="", backend="promised"}', values: '100x60'}
  - {series: 'cinder_operator_backend_free_bytes{cinder="a", namespace="n", target_cluster="", backend="promised"}', values: '100x60'}
  - {series: 'cinder_operator_backend_provisioned_bytes{cinder="a", namespace="n", target_cluster="", backend="promised"}', values: '1900x60'}
  - {series: 'cinder_operator_backend_provision_limit_bytes{cinder="a", namespace="n", target_cluster="", backend="promised"}', values: '2000x60'}
  - {series: 'cinder_operator_backend_capacity_bytes{cinder="a", namespace="n", target_cluster="", backend="reserved"}', values: '100x60'}
  - {series: 'cinder_operator_backend_free_bytes{cinder="a", namespace="n", target_cluster="", backend="reserved"}', values: '30x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="reserved", state="Full"}', values: '1x60'}
  # These have room, or unknown figures.
  - {series: 'cinder_operator_backend_capacity_bytes{cinder="a", namespace="n", target_cluster="", backend="roomy"}', values: '100x60'}
  - {series: 'cinder_operator_backend_free_bytes{cinder="a", namespace="n", target_cluster="", backend="roomy"}', values: '16x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="", service="volume", backend="roomy", state="Up"}', values: '1x60'}
  - {series: 'cinder_operator_backend_capacity_bytes{cinder="a", namespace="n", target_cluster="", backend="unknown"}', values: '100x60'}
  - {series: 'cinder_operator_backend_provisioned_bytes{cinder="a", namespace="n", target_cluster="", backend="zero"}', values: '1x60'}
  - {series: 'cinder_operator_backend_provision_limit_bytes{cinder="a", namespace="n", target_cluster="", backend="zero"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderPoolNearlyFull"}', value: 3}]}
  alert_rule_test:
  - eval_time: 15m
    alertname: CinderPoolNearlyFull
    exp_alerts:
    - exp_labels: {severity: warning, namespace: n, cinder: a, backend: used}
      exp_annotations:
        summary: The pool of CinderBackend n/used is nearly full
        description: "The pool of CinderBackend n/used of Cinder a is 90% full. A full pool takes no new volumes. Next: kubectl get cinderbackends -n n"
        runbook_url: docs/runbooks/CinderPoolNearlyFull.md
    - exp_labels: {severity: warning, namespace: n, cinder: a, backend: promised}
      exp_annotations:
        summary: The pool of CinderBackend n/promised is nearly full
        description: "The pool of CinderBackend n/promised of Cinder a is 95% full. A full pool takes no new volumes. Next: kubectl get cinderbackends -n n"
        runbook_url: docs/runbooks/CinderPoolNearlyFull.md
    - exp_labels: {severity: warning, namespace: n, cinder: a, backend: reserved}
      exp_annotations:
        summary: The pool of CinderBackend n/reserved is nearly full
        description: "The pool of CinderBackend n/reserved of Cinder a is 100% full. A full pool takes no new volumes. Next: kubectl get cinderbackends -n n"
        runbook_url: docs/runbooks/CinderPoolNearlyFull.md

- name: CinderRequestsFailing fires after a minute, and ends with its condition
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumesHealthy", reason="RequestsFailing"}', values: '0x10 stale'}
  promql_expr_test:
  - {eval_time: 0m, expr: *firing}
  - {eval_time: 1m, expr: *firing, exp_samples: [{labels: '{alertname="CinderRequestsFailing"}', value: 1}]}
  - {eval_time: 20m, expr: *firing}

- name: CinderWorkStuck fires after 5 minutes, and a restart of the reporter does not end it
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_work_stuck{cinder="a", namespace="n", target_cluster="", kind="volume"}', values: '5x20 stale _x4 5x34'}
  - {series: 'cinder_operator_work_stuck{cinder="a", namespace="n", target_cluster="", kind="backup"}', values: '1x20 stale _x4 1x34'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumesHealthy", reason="WorkStuck"}', values: '0x60'}
  - {series: 'cinder_operator_work_stuck{cinder="b", namespace="n", target_cluster="", kind="volume"}', values: '0x60'}
  - {series: 'cinder_operator_volumes_in_error{cinder="b", namespace="n", target_cluster=""}', values: '9x60'}
  promql_expr_test:
  - {eval_time: 4m, expr: *firing}
  - {eval_time: 5m, expr: *firing, exp_samples: [{labels: '{alertname="CinderWorkStuck"}', value: 1}]}
  - {eval_time: 24m, expr: *firing, exp_samples: [{labels: '{alertname="CinderWorkStuck"}', value: 1}]}

- name: CinderVolumesStranded fires after 30 minutes
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_volumes_stranded{cinder="a", namespace="n", target_cluster=""}', values: '3x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumesHealthy", reason="VolumesStranded"}', values: '0x60'}
  - {series: 'cinder_operator_volumes_stranded{cinder="b", namespace="n", target_cluster=""}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 29m, expr: *firing}
  - {eval_time: 30m, expr: *firing, exp_samples: [{labels: '{alertname="CinderVolumesStranded"}', value: 1}]}

- name: CinderGuardMissing fires after 15 minutes, once for a Cinder, and outlasts a restart of the pods
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_missing_guard{cinder="a", namespace="n", target_cluster="", service="volume", backend="nfs", correction="one"}', values: '1x20 stale'}
  - {series: 'cinder_operator_missing_guard{cinder="a", namespace="n", target_cluster="", service="backup", backend="", correction="two"}', values: '1x20 stale'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderGuardMissing"}', value: 1}]}
  - {eval_time: 30m, expr: *firing, exp_samples: [{labels: '{alertname="CinderGuardMissing"}', value: 1}]}
  - {eval_time: 40m, expr: *firing}

- name: CinderReportStale fires after 15 minutes, once for all three conditions
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="ServicesUp", reason="ReportUnavailable"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="VolumesHealthy", reason="ReportUnavailable"}', values: '0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="Upgradeable", reason="ReportUnavailable"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderReportStale"}', value: 1}]}

- name: The alerts about storage are silent on a cluster that is down, and for a deleted Cinder
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-1", source="Secret"}', values: '0x60'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{cinder="b", namespace="n", target_cluster="", kind="Cinder", name="b"}', values: '0x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="edge-1", service="volume", backend="nfs", state="Down"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="a", namespace="n", target_cluster="edge-1", service="volume", backend="rbd", state="Frozen"}', values: '1x60'}
  - {series: 'cinder_operator_work_stuck{cinder="a", namespace="n", target_cluster="edge-1", kind="volume"}', values: '1x60'}
  - {series: 'cinder_operator_volumes_stranded{cinder="a", namespace="n", target_cluster="edge-1"}', values: '1x60'}
  - {series: 'cinder_operator_missing_guard{cinder="a", namespace="n", target_cluster="edge-1", service="backup", backend="", correction="one"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="edge-1", type="ServicesUp", reason="ReportUnavailable"}', values: '0x60'}
  - {series: 'cinder_operator_service_state{cinder="b", namespace="n", target_cluster="", service="volume", backend="nfs", state="Down"}', values: '1x60'}
  - {series: 'cinder_operator_service_state{cinder="b", namespace="n", target_cluster="", service="volume", backend="rbd", state="Frozen"}', values: '1x60'}
  - {series: 'cinder_operator_work_stuck{cinder="b", namespace="n", target_cluster="", kind="volume"}', values: '1x60'}
  - {series: 'cinder_operator_volumes_stranded{cinder="b", namespace="n", target_cluster=""}', values: '1x60'}
  - {series: 'cinder_operator_missing_guard{cinder="b", namespace="n", target_cluster="", service="backup", backend="", correction="one"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="ServicesUp", reason="ReportUnavailable"}', values: '0x60'}
  - {series: 'cinder_operator_backend_capacity_bytes{cinder="c", namespace="n", target_cluster="edge-1", backend="nfs"}', values: '100x60'}
  - {series: 'cinder_operator_backend_free_bytes{cinder="c", namespace="n", target_cluster="edge-1", backend="nfs"}', values: '1x60'}
  promql_expr_test:
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderTargetClusterDown"}', value: 1}]}

- name: A change that waits or is in progress fires no alert for hours
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForWindow"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForWave"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForIdle"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="d", namespace="n", target_cluster="", type="UpToDate", reason="ChangeInProgress"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="e", namespace="n", target_cluster="", type="UpToDate", reason="UpgradeHeld"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="f", namespace="n", target_cluster="", type="UpToDate", reason="Paused"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="g", namespace="n", target_cluster="", type="UpToDate", reason="TargetClusterUnavailable"}', values: '0x180'}
  - {series: 'cinder_operator_rollout_phase{rollout="production", phase="WaitingForApproval", wave="europe"}', values: '1x180'}
  - {series: 'cinder_operator_rollout_phase{rollout="staging", phase="Suspended", wave="rest"}', values: '1x180'}
  promql_expr_test:
  - {eval_time: 170m, expr: *firing}

- name: CinderBackendDetachStuck gives a detach that has waited an hour after the wait
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x180'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="CinderBackend", name="a-nfs", namespace="n", cinder="a", target_cluster=""}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForWindow"}', values: '0x90 stale'}
  - {series: 'cinder_operator_backend_volumes{cinder="a", namespace="n", target_cluster="", backend="a-nfs"}', values: '0x180'}
  - {series: 'cinder_operator_backend_volumes{cinder="a", namespace="n", target_cluster="", backend="other"}', values: '7x180'}
  promql_expr_test:
  - {eval_time: 154m, expr: *firing}
  - {eval_time: 155m, expr: *firing, exp_samples: [{labels: '{alertname="CinderBackendDetachStuck"}', value: 1}]}

- name: CinderBackendDetachStuck fires while a change waits, if volumes are left or the removal has failed
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x180'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="CinderBackend", name="a-nfs", namespace="n", cinder="a", target_cluster=""}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForWave"}', values: '0x180'}
  - {series: 'cinder_operator_backend_volumes{cinder="a", namespace="n", target_cluster="", backend="a-nfs"}', values: '3x180'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="CinderBackend", name="b-nfs", namespace="n", cinder="b", target_cluster=""}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForWave"}', values: '0x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="VolumeServicesReady", reason="ServiceRemoveJobFailed"}', values: '0x180'}
  promql_expr_test:
  - {eval_time: 66m, expr: *firing, exp_samples: [{labels: '{alertname="CinderBackendDetachStuck"}', value: 2}]}

- name: CinderAPIOpen fires after 15 minutes, alone
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="APIProtected", reason="AccessUndecided"}', values: '0x180'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderAPIOpen"}', value: 1}]}

- name: CinderMaintenanceWindowInvalid fires after 15 minutes, alone
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x180'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="UpToDate", reason="InvalidWindow"}', values: '0x180'}
  - {series: 'cinder_operator_deletion_timestamp_seconds{kind="CinderBackend", name="a-nfs", namespace="n", cinder="a", target_cluster=""}', values: '0x180'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderMaintenanceWindowInvalid"}', value: 1}]}
  - {eval_time: 170m, expr: *firing, exp_samples: [{labels: '{alertname="CinderMaintenanceWindowInvalid"}', value: 1}]}

- name: CinderRolloutStopped fires after 5 minutes, also for an update of the operator, and a change of leader does not end it
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x180'}
  - {series: 'cinder_operator_rollout_phase{rollout="production", phase="Stopped", wave="canary", pod="a"}', values: '1x10 stale'}
  - {series: 'cinder_operator_rollout_phase{rollout="production", phase="Stopped", wave="canary", pod="b"}', values: '_x13 1x60'}
  - {series: 'cinder_operator_rollout_phase{rollout="operator-update", phase="Stopped", wave=""}', values: '1x60'}
  promql_expr_test:
  - {eval_time: 4m, expr: *firing}
  - {eval_time: 12m, expr: *firing, exp_samples: [{labels: '{alertname="CinderRolloutStopped"}', value: 2}]}
  alert_rule_test:
  - eval_time: 5m
    alertname: CinderRolloutStopped
    exp_alerts:
    - exp_labels: {severity: warning, rollout: production}
      exp_annotations:
        summary: CinderRollout production has stopped
        description: "CinderRollout production has stopped in wave canary. The other Cinders do not get their changes until you act. Next: kubectl cinder rollout status production"
        runbook_url: docs/runbooks/CinderRolloutStopped.md
    - exp_labels: {severity: warning, rollout: operator-update}
      exp_annotations:
        summary: CinderRollout operator-update has stopped
        description: "CinderRollout operator-update has stopped. The other Cinders keep the pods of the previous operator until you act. Next: kubectl cinder rollout status operator-update"
        runbook_url: docs/runbooks/CinderRolloutStopped.md

- name: CinderRolloutNeedsApproval fires after a day, like CinderRolloutSuspended, also if the operator restarts in that time
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x1500'}
  - {series: 'cinder_operator_rollout_phase{rollout="production", phase="WaitingForApproval", wave="europe", pod="a"}', values: '1x600 stale'}
  - {series: 'cinder_operator_rollout_phase{rollout="production", phase="WaitingForApproval", wave="europe", pod="b"}', values: '_x604 1x900'}
  - {series: 'cinder_operator_rollout_phase{rollout="staging", phase="Suspended"}', values: '1x1500'}
  - {series: 'cinder_operator_rollout_cinders{rollout="staging", wave="rest", position="01", state="waiting"}', values: '2x1500'}
  promql_expr_test:
  - {eval_time: 23h59m, expr: *firing}
  - eval_time: 24h
    expr: *firing
    exp_samples: [{labels: '{alertname="CinderRolloutNeedsApproval"}', value: 1}, {labels: '{alertname="CinderRolloutSuspended"}', value: 1}]

- name: CinderRolloutSuspended fires only if a change waits
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x10'}
  - {series: 'cinder_operator_rollout_phase{rollout="staging", phase="Suspended"}', values: '1x10'}
  - {series: 'cinder_operator_rollout_cinders{rollout="staging", wave="rest", position="01", state="waiting"}', values: '0x5 1x5'}
  promql_expr_test:
  - {eval_time: 5m, expr: count(ALERTS)}
  - {eval_time: 6m, expr: count(ALERTS), exp_samples: [{labels: '{}', value: 1}]}

- name: CinderRolloutMissing fires after 15 minutes, once for all changes and updates of the operator
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_waiting_change{cinder="a", namespace="n", target_cluster="", kind="spec", state="WaitingForWave", rollout="production", rollout_state="Missing"}', values: '1x60'}
  - {series: 'cinder_operator_waiting_change{cinder="a", namespace="n", target_cluster="", kind="operator", state="WaitingForWave", rollout="production", rollout_state="Missing"}', values: '1x60'}
  - {series: 'cinder_operator_waiting_change{cinder="b", namespace="n", target_cluster="", kind="operator", state="WaitingForWave", rollout="production", rollout_state="Missing"}', values: '1x60'}
  - {series: 'cinder_operator_waiting_change{cinder="c", namespace="n", target_cluster="", kind="spec", state="WaitingForWave", rollout="staging", rollout_state="Replaced"}', values: '1x60'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderRolloutMissing"}', value: 1}]}
  alert_rule_test:
  - eval_time: 15m
    alertname: CinderRolloutMissing
    exp_alerts:
    - exp_labels: {severity: warning, rollout: production}
      exp_annotations:
        summary: Changes wait for the missing CinderRollout production
        description: "CinderRollout production is deleted, or does not name a namespace any more. Cinders whose changes wait for it: 2. Restore it, or free them. Next: kubectl cinder rollout forget production --dry-run"
        runbook_url: docs/runbooks/CinderRolloutMissing.md

# These waits have begun 10 minutes less than 14 days before the test.
- name: CinderChangeOverdue fires after 14 days, for every kind of waiting
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForWindow"}', values: '-1209000+0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForWave"}', values: '-1209000+0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="c", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForIdle"}', values: '-1209000+0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="d", namespace="n", target_cluster="", type="UpToDate", reason="Paused"}', values: '-1209000+0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="e", namespace="n", target_cluster="", type="UpToDate", reason="UpgradeHeld"}', values: '-1209000+0x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="f", namespace="n", target_cluster="", type="UpToDate", reason="ChangeInProgress"}', values: '-1209000+0x60'}
  - {series: 'cinder_operator_waiting_change{cinder="b", namespace="n", target_cluster="", kind="operator", state="WaitingForWave", rollout="operator-update", rollout_state=""}', values: '1x60'}
  promql_expr_test:
  - {eval_time: 25m, expr: *firing}
  - {eval_time: 26m, expr: *firing, exp_samples: [{labels: '{alertname="CinderChangeOverdue"}', value: 6}]}

- name: CinderChangeOverdue leaves a stopped rollout and a cluster that is down to their own alerts
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="a", namespace="n", target_cluster="", type="UpToDate", reason="WaitingForWave"}', values: '-1209000+0x60'}
  - {series: 'cinder_operator_waiting_change{cinder="a", namespace="n", target_cluster="", kind="spec", state="WaitingForWave", rollout="production", rollout_state=""}', values: '1x60'}
  - {series: 'cinder_operator_rollout_phase{rollout="production", phase="Stopped", wave="canary"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{cinder="b", namespace="n", target_cluster="edge-1", type="UpToDate", reason="WaitingForWindow"}', values: '-1209000+0x60'}
  - {series: 'cinder_operator_target_cluster_up{cluster="edge-1", source="Secret"}', values: '0x60'}
  promql_expr_test:
  - {eval_time: 50m, expr: *firing, exp_samples: [{labels: '{alertname="CinderRolloutStopped"}', value: 1}, {labels: '{alertname="CinderTargetClusterDown"}', value: 1}]}

- name: CinderStopped fires after 4 hours, and a stop fires no other alert
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x300'}
  - {series: 'cinder_operator_cinder_condition{namespace="os", cinder="c", target_cluster="", type="CinderAPIReady"}', values: '1x9 0x290'}
  - {series: 'cinder_operator_cinder_condition{namespace="os", cinder="c", target_cluster="", type="DeploymentReady"}', values: '1x9 0x290'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{namespace="os", cinder="c", target_cluster="", type="Ready", reason="Stopped"}', values: '_x10 600x290'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{namespace="os", cinder="c", target_cluster="", type="DeploymentReady", reason="Stopped"}', values: '_x10 600x290'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{namespace="os", cinder="c", target_cluster="", type="NotificationsReady", reason="Stopped"}', values: '_x10 600x290'}
  promql_expr_test:
  - {eval_time: 249m, expr: *firing}
  - {eval_time: 250m, expr: *firing, exp_samples: [{labels: '{alertname="CinderStopped"}', value: 1}]}

- name: CinderDBBackupOverdue fires after 15 minutes, and not before the first backup is due
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x60'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{namespace="os", cinder="c", target_cluster="", type="DBBackupReady", reason="Pending"}', values: '0x19 stale'}
  - {series: 'cinder_operator_cinder_unmet_condition_timestamp_seconds{namespace="os", cinder="c", target_cluster="", type="DBBackupReady", reason="DBBackupOverdue"}', values: '_x20 1200x40'}
  promql_expr_test:
  - {eval_time: 34m, expr: *firing}
  - {eval_time: 35m, expr: *firing, exp_samples: [{labels: '{alertname="CinderDBBackupOverdue"}', value: 1}]}

- name: CinderRestoreFailed fires after 15 minutes for each target, and replaces CinderRestoreOverdue
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x70'}
  - {series: 'cinder_operator_backup_test_failed{namespace="n", cinder="a", target_cluster="", backup_backend="zone-a"}', values: '1x70'}
  - {series: 'cinder_operator_backup_test_last_restore_timestamp_seconds{namespace="n", cinder="a", target_cluster="", backup_backend="zone-a"}', values: '-400000x70'}
  - {series: 'cinder_operator_backup_test_failed{namespace="n", cinder="a", target_cluster="", backup_backend="zone-b"}', values: '0x70'}
  - {series: 'cinder_operator_backup_test_failed{namespace="n", cinder="a", target_cluster="", backup_backend="repaired"}', values: '1x20 0x50'}
  promql_expr_test:
  - {eval_time: 14m, expr: *firing}
  - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="CinderRestoreFailed"}', value: 2}]}
  - {eval_time: 70m, expr: *firing, exp_samples: [{labels: '{alertname="CinderRestoreFailed"}', value: 1}]}

- name: CinderServiceDown names each backup target that is down
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x10'}
  - {series: 'cinder_operator_service_state{namespace="n", cinder="a", target_cluster="", service="backup", backend="", state="Up"}', values: '1x10'}
  - {series: 'cinder_operator_service_state{namespace="n", cinder="a", target_cluster="", service="backup", backend="zone-a", state="Down"}', values: '1x10'}
  - {series: 'cinder_operator_service_state{namespace="n", cinder="a", target_cluster="", service="backup", backend="zone-b", state="Down"}', values: '1x10'}
  alert_rule_test:
  - eval_time: 3m
    alertname: CinderServiceDown
    exp_alerts:
    - exp_labels: {severity: critical, namespace: n, cinder: a}
      exp_annotations:
        summary: A service of Cinder n/a is down
        description: "A service of Cinder n/a has not worked for 3 minutes. The backup service of zone-a is Down. The backup service of zone-b is Down. Next: kubectl describe cinder a -n n"
        runbook_url: docs/runbooks/CinderServiceDown.md
