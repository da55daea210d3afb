# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The tests that cover several days. With the interval of rules.test.yaml, they would take minutes.
rule_files: [rules.yaml]
evaluation_interval: 1h
group_eval_order: [cinder-operator, cinder-operator-clusters, cinder-operator-cinders, cinder-operator-forecasts, cinder-operator-rollouts]
tests:
- name: CinderRestoreOverdue fires after three days and an hour, also for a target that has never passed, and across leaders
  interval: 1h
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x80'}
  - {series: 'cinder_operator_backup_test_failed{namespace="n", cinder="a", target_cluster="", backup_backend="old"}', values: '0x80'}
  - {series: 'cinder_operator_backup_test_last_restore_timestamp_seconds{namespace="n", cinder="a", target_cluster="", backup_backend="old"}', values: '0x80'}
  - {series: 'cinder_operator_backup_test_failed{namespace="n", cinder="a", target_cluster="", backup_backend="recent"}', values: '0x80'}
  - {series: 'cinder_operator_backup_test_last_restore_timestamp_seconds{namespace="n", cinder="a", target_cluster="", backup_backend="recent"}', values: '0x59 216000x20'}
  - {series: 'cinder_operator_backup_test_failed{namespace="n", cinder="a", target_cluster="", backup_backend="never", pod="a"}', values: '0x30 stale'}
  - {series: 'cinder_operator_backup_test_failed{namespace="n", cinder="a", target_cluster="", backup_backend="never", pod="b"}', values: '_x32 0x48'}
  - {series: 'cinder_operator_backup_test_failed{namespace="n", cinder="a", target_cluster="", backup_backend="new"}', values: '_x30 0x50'}
  promql_expr_test:
  - {eval_time: 72h, expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})'}
  - eval_time: 74h
    expr: count by (alertname, backup_backend) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="CinderRestoreOverdue", backup_backend="old"}', value: 1}
    - {labels: '{alertname="CinderRestoreOverdue", backup_backend="never"}', value: 1}

- name: CinderPoolFillingUp fires with three days of data, for used or provisioned space that lasts less than 30 days
  interval: 1h
  input_series:
  - {series: 'cinder_operator_build_info{version="v1"}', values: '1x80'}
  # A pool that grows uses 360 bytes a day.
  - {series: 'cinder_operator_backend_capacity_bytes{namespace="n", cinder="a", target_cluster="", backend="used"}', values: '20000x80'}
  - {series: 'cinder_operator_backend_free_bytes{namespace="n", cinder="a", target_cluster="", backend="used"}', values: '8295-15x80'}
  - {series: 'cinder_operator_backend_capacity_bytes{namespace="n", cinder="a", target_cluster="", backend="slow"}', values: '20000x80'}
  - {series: 'cinder_operator_backend_free_bytes{namespace="n", cinder="a", target_cluster="", backend="slow"}', values: '12255-15x80'}
  - {series: 'cinder_operator_backend_capacity_bytes{namespace="n", cinder="a", target_cluster="", backend="shrinking"}', values: '20000x80'}
  - {series: 'cinder_operator_backend_free_bytes{namespace="n", cinder="a", target_cluster="", backend="shrinking"}', values: '5000+15x80'}
  - {series: 'cinder_operator_backend_capacity_bytes{namespace="n", cinder="a", target_cluster="", backend="nearly-full"}', values: '20000x80'}
  - {series: 'cinder_operator_backend_free_bytes{namespace="n", cinder="a", target_cluster="", backend="nearly-full"}', values: '2000-15x80'}
  - {series: 'cinder_operator_backend_provision_limit_bytes{namespace="n", cinder="a", target_cluster="", backend="promised"}', values: '4695x80'}
  - {series: 'cinder_operator_backend_provisioned_bytes{namespace="n", cinder="a", target_cluster="", backend="promised"}', values: '0+15x80'}
  promql_expr_test:
  - {eval_time: 72h, expr: *firing, exp_samples: [{labels: '{alertname="CinderPoolNearlyFull"}', value: 1}]}
  alert_rule_test:
  - eval_time: 73h
    alertname: CinderPoolFillingUp
    exp_alerts:
    - exp_labels: {severity: warning, namespace: n, cinder: a, backend: used}
      exp_annotations:
        summary: The pool of CinderBackend n/used will be full within 30 days
        description: "If it grows as in the last 7 days, the pool of CinderBackend n/used of Cinder a is full in 20 days. Next: kubectl get cinderbackends -n n"
        runbook_url: docs/runbooks/CinderPoolFillingUp.md
    - exp_labels: {severity: warning, namespace: n, cinder: a, backend: promised}
      exp_annotations:
        summary: The pool of CinderBackend n/promised will be full within 30 days
        description: "If it grows as in the last 7 days, the pool of CinderBackend n/promised of Cinder a is full in 10 days. Next: kubectl get cinderbackends -n n"
        runbook_url: docs/runbooks/CinderPoolFillingUp.md
