# Each alert on a counter, for a worker that has counted before its first scrape, in minute 30.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: LanekeeperUnorderedDelivery
    interval: 1m
    input_series:
      - {series: 'lanekeeper_unordered_deliveries_total{job="new"}', values: '_x30 1x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperUnorderedDelivery", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperBrokerLostMessages
    interval: 1m
    input_series:
      - {series: 'lanekeeper_queue_truncations_total{job="new"}', values: '_x30 1x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperBrokerLostMessages", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperMessagesReordered
    interval: 1m
    input_series:
      - {series: 'lanekeeper_reordered_total{job="new"}', values: '_x30 1x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperMessagesReordered", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperGroupsParked
    interval: 1m
    input_series:
      - {series: 'lanekeeper_parkings_total{job="new", reason="rejected"}', values: '_x30 1x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperGroupsParked", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperManyGroupsParked
    interval: 1m
    input_series:
      - {series: 'lanekeeper_parkings_total{job="new", reason="attempts"}', values: '_x30 500x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperManyGroupsParked", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperGroupFull
    interval: 1m
    input_series:
      - {series: 'lanekeeper_group_full_total{job="new"}', values: '_x30 1x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperGroupFull", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperConflicts
    interval: 1m
    input_series:
      - {series: 'lanekeeper_messages_total{job="new", fate="conflict"}', values: '_x30 1x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperConflicts", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperHandlerFails
    interval: 1m
    input_series:
      - {series: 'lanekeeper_attempts_failed_total{job="new", kind="failed"}', values: '_x30 2500x20'}
      - {series: 'lanekeeper_attempts_total{job="new"}', values: '_x30 2500x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperHandlerFails", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperLeasesLost
    interval: 1m
    input_series:
      - {series: 'lanekeeper_leases_lost_total{job="new"}', values: '_x30 1x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperLeasesLost", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperAcknowledgesRefused
    interval: 1m
    input_series:
      - {series: 'lanekeeper_acknowledgements_total{job="new", result="late"}', values: '_x30 9x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperAcknowledgesRefused", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperEarlyArrivals
    interval: 1m
    input_series:
      - {series: 'lanekeeper_early_arrivals_total{job="new"}', values: '_x30 50x4 51 52 53 54x20'}
      - {series: 'lanekeeper_messages_total{job="new"}', values: '_x30 100x4 101 102 103 104x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperEarlyArrivals", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  - name: LanekeeperDeadLetters
    interval: 1m
    input_series:
      - {series: 'lanekeeper_dead_letters{job="new", instance="one"}', values: '2x28 stale'}
      - {series: 'lanekeeper_dead_letters{job="new", instance="two"}', values: '_x30 3x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperDeadLetters", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
  # A restarted worker reaches its old count. A failed scrape is no restart.
  - name: LanekeeperGroupsParked
    interval: 1m
    input_series:
      - {series: 'lanekeeper_parkings_total{job="new"}', values: '1x50'}
      - {series: 'process_start_time_seconds{job="new"}', values: '0x29 1790x20'}
      - {series: 'lanekeeper_parkings_total{job="unreachable"}', values: '1x27 stale _ 1x20'}
    promql_expr_test:
      - expr: group by (job) (max_over_time(ALERTS{alertname="LanekeeperGroupsParked", alertstate="firing"}[20m]))
        eval_time: 49m
        exp_samples: [{labels: '{job="new"}', value: 1}]
