# One test for each alert, with input that fires it and similar input that must not.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: LanekeeperWorkerDown
    interval: 1m
    input_series:
      - series: 'up{job="lanekeeper", instance="one"}'
        values: '0x10'
      - series: 'up{job="lanekeeper", instance="two"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: LanekeeperWorkerDown
        exp_alerts:
          - exp_labels: {severity: page, instance: one, job: lanekeeper}
            exp_annotations:
              summary: "one cannot be scraped"
              runbook: ops/README.md#a-worker-is-down
  - name: LanekeeperNoWorkers
    interval: 1m
    input_series:
      - series: 'up{job="lanekeeper-gone", instance="one"}'
        values: '1 1 stale'
      - series: 'up{job="lanekeeper-gone", instance="two"}'
        values: '1 1 stale'
      - series: 'up{job="lanekeeper-replaced", instance="old"}'
        values: '1 1 stale'
      - series: 'up{job="lanekeeper-replaced", instance="new"}'
        values: '_x5 1x10'
      - series: 'up{job="other", instance="one"}'
        values: '1 1 stale'
    alert_rule_test:
      - eval_time: 10m
        alertname: LanekeeperNoWorkers
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper-gone}
            exp_annotations:
              summary: "lanekeeper-gone: all workers have left service discovery"
              runbook: ops/README.md#a-worker-is-down
      - eval_time: 4m
        alertname: LanekeeperNoWorkers
        exp_alerts: []
  - name: LanekeeperOutage
    interval: 1m
    input_series:
      - series: 'lanekeeper_outage{job="lanekeeper", instance="one", side="settling"}'
        values: '0 1x10'
      - series: 'lanekeeper_outage{job="lanekeeper", instance="one", side="receiving"}'
        values: '0x11'
    alert_rule_test:
      - eval_time: 6m
        alertname: LanekeeperOutage
        exp_alerts:
          - exp_labels: {severity: page, instance: one, job: lanekeeper, side: settling}
            exp_annotations:
              summary: "one: an outage of settling is open"
              runbook: ops/README.md#an-outage-is-open
  - name: LanekeeperEveryMessageFails
    interval: 1m
    input_series:
      - series: 'lanekeeper_failing{job="lanekeeper", instance="one"}'
        values: '1x10'
      - series: 'lanekeeper_receive_idle_seconds{job="lanekeeper", instance="one"}'
        values: '0+60x10'
      - series: 'lanekeeper_failing{job="lanekeeper", instance="two"}'
        values: '0x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: LanekeeperEveryMessageFails
        exp_alerts:
          - exp_labels: {severity: page, instance: one, job: lanekeeper}
            exp_annotations:
              summary: "one: many groups fail, and none succeeds"
              runbook: ops/README.md#every-message-fails
      - eval_time: 8m
        alertname: LanekeeperNotReceiving
        exp_alerts: []
  - name: LanekeeperPausedForLong
    interval: 1m
    input_series:
      - series: 'lanekeeper_paused{job="lanekeeper", instance="one"}'
        values: '1x300'
      - series: 'lanekeeper_receive_idle_seconds{job="lanekeeper", instance="one"}'
        values: '0+60x300'
    alert_rule_test:
      - eval_time: 4h10m
        alertname: LanekeeperPausedForLong
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: the consumer group has been paused for four hours"
              runbook: ops/README.md#maintenance
      - eval_time: 3h
        alertname: LanekeeperPausedForLong
      - eval_time: 3h
        alertname: LanekeeperNotReceiving

  - name: LanekeeperDatabaseRestored
    interval: 1m
    input_series:
      - series: 'lanekeeper_database_restored{job="lanekeeper", instance="one"}'
        values: '0 1 1 0 1x5'
    alert_rule_test:
      - eval_time: 7m
        alertname: LanekeeperDatabaseRestored
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: messages are missing in the database, and the consumer group waits for an operator"
              runbook: ops/README.md#the-database-was-restored
      - eval_time: 2m
        alertname: LanekeeperDatabaseRestored
        exp_alerts: []

  - name: LanekeeperNotReceiving
    interval: 1m
    input_series:
      - series: 'lanekeeper_receive_idle_seconds{job="lanekeeper", instance="one"}'
        values: '0+60x10'
      - series: 'lanekeeper_lanes_busy{job="lanekeeper", instance="one"}'
        values: '0x10'
      - series: 'lanekeeper_outage{job="lanekeeper", instance="one", side="settling"}'
        values: '0x10'
      - series: 'lanekeeper_receive_idle_seconds{job="lanekeeper", instance="two"}'
        values: '0+60x10'
      - series: 'lanekeeper_lanes_busy{job="lanekeeper", instance="two"}'
        values: '8x10'
      - series: 'lanekeeper_outage{job="lanekeeper", instance="two", side="settling"}'
        values: '0x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: LanekeeperNotReceiving
        exp_alerts:
          - exp_labels: {severity: page, instance: one, job: lanekeeper}
            exp_annotations:
              summary: "one: no receive has returned for 5m 0s, and no outage is known"
              runbook: ops/README.md#nothing-is-received
  - name: LanekeeperQueueBlocked
    interval: 1m
    input_series:
      - series: 'lanekeeper_queues_blocked{job="lanekeeper", instance="one"}'
        values: '2x10'
      - series: 'lanekeeper_queues_blocked{job="lanekeeper", instance="two"}'
        values: '2x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: LanekeeperQueueBlocked
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: 2 queues are blocked"
              runbook: ops/README.md#a-queue-is-blocked
  - name: LanekeeperUnorderedDelivery
    interval: 1m
    input_series:
      - series: 'lanekeeper_unordered_deliveries_total{job="lanekeeper", instance="one"}'
        values: '0x10 5x10'
      - series: 'lanekeeper_unordered_deliveries_total{job="healthy", instance="two"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperUnorderedDelivery
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: the broker delivers messages unordered"
              runbook: ops/README.md#deliveries-are-not-ordered
  - name: LanekeeperUnorderedMessagesWait
    interval: 1m
    input_series:
      - series: 'lanekeeper_unordered_stored{job="lanekeeper", instance="one"}'
        values: '3x20'
      - series: 'lanekeeper_unordered_stored{job="healthy", instance="two"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperUnorderedMessagesWait
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: unordered deliveries wait in the database"
              runbook: ops/README.md#deliveries-are-not-ordered
  - name: LanekeeperMessagesInRetryTopic
    interval: 1m
    input_series:
      - series: 'lanekeeper_backlog_retry{job="lanekeeper", instance="one"}'
        values: '11x20'
      - series: 'lanekeeper_backlog_retry{job="healthy", instance="two"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperMessagesInRetryTopic
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: messages wait in the retry topic, which workers do not read"
              runbook: ops/README.md#messages-are-in-the-retry-topic
  - name: LanekeeperBrokerDeadLetters
    interval: 1m
    input_series:
      - series: 'lanekeeper_broker_dead_letters{job="lanekeeper", instance="one"}'
        values: '11x20'
      - series: 'lanekeeper_broker_dead_letters{job="healthy", instance="two"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperBrokerDeadLetters
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: RocketMQ has moved messages to its dead-letter topic"
              runbook: ops/README.md#rocketmq-has-dead-lettered-messages
  - name: LanekeeperBrokerMissing
    interval: 1m
    input_series:
      - series: 'lanekeeper_brokers_missing{job="lanekeeper", instance="one"}'
        values: '1x20'
      - series: 'lanekeeper_brokers_missing{job="healthy", instance="two"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperBrokerMissing
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: a broker is missing, and its messages are not delivered"
              runbook: ops/README.md#a-broker-is-missing
  - name: LanekeeperQueuesUnread
    interval: 1m
    input_series:
      - series: 'lanekeeper_queues_unread{job="lanekeeper", instance="one"}'
        values: '2x5'
      - series: 'lanekeeper_queues_unread{job="lanekeeper", instance="blind"}'
        values: 'NaN NaN NaN NaN NaN NaN'
      - series: 'lanekeeper_queues_unread{job="blind", instance="two"}'
        values: 'NaN NaN NaN NaN NaN NaN'
      - series: 'lanekeeper_queues_unread{job="healthy", instance="three"}'
        values: '0x5'
    alert_rule_test:
      - eval_time: 5m
        alertname: LanekeeperQueuesUnread
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: producers write to 2 queues that no consumer reads"
              runbook: ops/README.md#queues-that-no-consumer-reads
  - name: LanekeeperBacklogUnknown
    interval: 1m
    input_series:
      - series: 'lanekeeper_backlog{job="no-times", instance="three"}'
        values: '5x20'
      - series: 'lanekeeper_backlog_oldest_seconds{job="no-times", instance="three"}'
        values: '0 NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'
      - series: 'lanekeeper_backlog{job="lanekeeper", instance="one"}'
        values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'
      - series: 'lanekeeper_backlog{job="healthy", instance="two"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperBacklogUnknown
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: the backlog or its age cannot be read"
              runbook: ops/README.md#the-backlog-is-unknown
          - exp_labels: {severity: ticket, job: no-times}
            exp_annotations:
              summary: "no-times: the backlog or its age cannot be read"
              runbook: ops/README.md#the-backlog-is-unknown
  - name: LanekeeperBrokerLostMessages
    interval: 1m
    input_series:
      - series: 'lanekeeper_queue_truncations_total{job="lanekeeper", instance="one"}'
        values: '0x15 1x5'
      - series: 'lanekeeper_queue_truncations_total{job="started", instance="two"}'
        values: '_x15 1x5'
      - series: 'lanekeeper_queue_truncations_total{job="healthy", instance="three"}'
        values: '3x20'
    alert_rule_test:
      - eval_time: 20m
        alertname: LanekeeperBrokerLostMessages
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: a broker has lost the last messages of a queue"
              runbook: ops/README.md#a-broker-has-lost-messages
          - exp_labels: {severity: page, job: started}
            exp_annotations:
              summary: "started: a broker has lost the last messages of a queue"
              runbook: ops/README.md#a-broker-has-lost-messages
  - name: LanekeeperMessagesReordered
    interval: 1m
    input_series:
      - series: 'lanekeeper_reordered_total{job="lanekeeper", instance="one"}'
        values: '0+1x20'
      - series: 'lanekeeper_reordered_total{job="healthy", instance="two"}'
        values: '3x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperMessagesReordered
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: messages were overtaken by later ones of their group"
              runbook: ops/README.md#messages-were-reordered
  - name: LanekeeperBacklogGrows
    interval: 1m
    input_series:
      - series: 'lanekeeper_backlog{job="lanekeeper", instance="one"}'
        values: '1000+100x60'
      - series: 'lanekeeper_backlog{job="steady", instance="three"}'
        values: '5000x60'
      - series: 'lanekeeper_backlog{job="one-failure", instance="four"}'
        values: '1000+100x19 NaN 3100+100x39'
      - series: 'lanekeeper_backlog{job="two-topics", instance="five", consumer_group="g", topic="paused"}'
        values: '9000+100x60'
      - series: 'lanekeeper_paused{job="two-topics", instance="five", consumer_group="g", topic="paused"}'
        values: '1x60'
      - series: 'lanekeeper_backlog{job="two-topics", instance="five", consumer_group="g", topic="running"}'
        values: '1000+100x60'
      - series: 'lanekeeper_paused{job="two-topics", instance="five", consumer_group="g", topic="running"}'
        values: '0x60'
      - series: 'lanekeeper_backlog{job="paused", instance="six", consumer_group="g", topic="t"}'
        values: '1000+100x60'
      - series: 'lanekeeper_paused{job="paused", instance="six", consumer_group="g"}'
        values: '1x60'
      - series: 'lanekeeper_backlog{job="paused", instance="seven", consumer_group="g", topic="t"}'
        values: '1000+100x60'
      - series: 'lanekeeper_paused{job="paused", instance="seven"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: LanekeeperBacklogGrows
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: 4000 messages wait, and the backlog grows"
              runbook: ops/README.md#messages-are-late
          - exp_labels: {severity: ticket, job: one-failure}
            exp_annotations:
              summary: "one-failure: 4000 messages wait, and the backlog grows"
              runbook: ops/README.md#messages-are-late
          - exp_labels: {severity: ticket, job: two-topics}
            exp_annotations:
              summary: "two-topics: 4000 messages wait, and the backlog grows"
              runbook: ops/README.md#messages-are-late
  - name: LanekeeperLate
    interval: 1m
    input_series:
      - series: 'lanekeeper_unfinished_oldest_seconds{job="waiting", instance="five"}'
        values: '420x30'
      - series: 'lanekeeper_unfinished_oldest_seconds{job="paused", instance="six"}'
        values: '420x30'
      - series: 'lanekeeper_paused{job="paused", instance="six"}'
        values: '1x30'
      - series: 'lanekeeper_unfinished_oldest_seconds{job="two-topics", instance="eight", consumer_group="g", topic="paused"}'
        values: '3600x30'
      - series: 'lanekeeper_paused{job="two-topics", instance="eight", consumer_group="g", topic="paused"}'
        values: '1x30'
      - series: 'lanekeeper_unfinished_oldest_seconds{job="two-topics", instance="eight", consumer_group="g", topic="running"}'
        values: '420x30'
      - series: 'lanekeeper_paused{job="two-topics", instance="eight", consumer_group="g", topic="running"}'
        values: '0x30'
      - series: 'lanekeeper_paused{job="waiting", instance="other-rules"}'
        values: '1x30'
      - series: 'lanekeeper_unfinished_oldest_seconds{job="waiting", instance="blind"}'
        values: '0x16 NaN NaN NaN NaN'
      - series: 'lanekeeper_unfinished_oldest_seconds{job="wrong-clock", instance="seven"}'
        values: '2x30'
      - series: 'lanekeeper_backlog_oldest_seconds{job="wrong-clock", instance="seven", consumer_group="g", topic="t"}'
        values: '3600x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: LanekeeperLate
        exp_alerts:
          - exp_labels: {severity: ticket, job: two-topics}
            exp_annotations:
              summary: "two-topics: a message has waited for 7m 0s"
              runbook: ops/README.md#messages-are-late
          - exp_labels: {severity: ticket, job: waiting}
            exp_annotations:
              summary: "waiting: a message has waited for 7m 0s"
              runbook: ops/README.md#messages-are-late
  - name: LanekeeperGroupsParked
    interval: 1m
    input_series:
      - series: 'lanekeeper_groups{job="lanekeeper", instance="one", state="parked"}'
        values: '1x59 2x30'
      - series: 'lanekeeper_parkings_total{job="lanekeeper", instance="one", reason="attempts"}'
        values: '1x59 2x30'
      - series: 'lanekeeper_parkings_total{job="lanekeeper", instance="one", reason="gap"}'
        values: '0x90'
    alert_rule_test:
      - eval_time: 62m
        alertname: LanekeeperGroupsParked
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper, reason: attempts}
            exp_annotations:
              summary: "lanekeeper: message groups were parked, reason: attempts"
              runbook: ops/README.md#a-group-is-parked
      - eval_time: 50m # The first is parked still, and was told.
        alertname: LanekeeperGroupsParked
        exp_alerts: []
  - name: LanekeeperGroupParkedForLong
    interval: 1m
    input_series:
      - series: 'lanekeeper_groups{job="lanekeeper", instance="one", state="parked"}'
        values: '3x1500'
      - series: 'lanekeeper_groups{job="lanekeeper", instance="two", state="parked"}'
        values: '3x1500'
      - series: 'lanekeeper_groups{job="mended", instance="three", state="parked"}'
        values: '3x700 0x10 1x790'
    alert_rule_test:
      - eval_time: 1450m
        alertname: LanekeeperGroupParkedForLong
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: message groups have been parked for a day, 3 now"
              runbook: ops/README.md#a-group-is-parked
  - name: LanekeeperManyGroupsParked
    interval: 1m
    input_series:
      - series: 'lanekeeper_parkings_total{job="lanekeeper", instance="one", reason="attempts"}'
        values: '0+10x20'
      - series: 'lanekeeper_parkings_total{job="few", instance="three", reason="attempts"}'
        values: '0+1x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperManyGroupsParked
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: 100 groups were parked within ten minutes, probably for one reason"
              runbook: ops/README.md#many-groups-are-parked-at-once
  - name: LanekeeperRedrivesExhausted
    interval: 1m
    input_series:
      - series: 'lanekeeper_redrives_exhausted{job="lanekeeper", instance="one"}'
        values: '0x5 2x5'
      - series: 'lanekeeper_redrives_exhausted{job="lanekeeper", instance="two"}'
        values: '0x5 2x5'
    alert_rule_test:
      - eval_time: 8m
        alertname: LanekeeperRedrivesExhausted
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: 2 message groups are still parked after their last automatic redrive"
              runbook: ops/README.md#a-group-is-parked
      - eval_time: 4m
        alertname: LanekeeperRedrivesExhausted
        exp_alerts: []
  - name: LanekeeperGroupPausedForLong
    interval: 1m
    input_series:
      - series: 'lanekeeper_groups{job="lanekeeper", instance="one", state="paused"}'
        values: '1x1500'
    alert_rule_test:
      - eval_time: 1450m
        alertname: LanekeeperGroupPausedForLong
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: a message group has been paused for a day"
              runbook: ops/README.md#a-group-is-paused-for-long
  - name: LanekeeperHeldForLong
    interval: 1m
    input_series:
      - series: 'lanekeeper_groups{job="lanekeeper", instance="one", state="waiting"}'
        values: '0x10 2x30'
      - series: 'lanekeeper_groups{job="lanekeeper", instance="one", state="parked"}'
        values: '1x40'
      - series: 'lanekeeper_groups{job="brief", instance="three", state="waiting"}'
        values: '0 1 2 0 1 3 1 0 1 1 0 1 2 0 1 1 0 1 1 0 1 1 0 1'
    alert_rule_test:
      - eval_time: 20m
        alertname: LanekeeperHeldForLong
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: 2 message groups hold messages behind a missing or failing one"
              runbook: ops/README.md#messages-are-late
  - name: LanekeeperEarlyArrivals
    interval: 1m
    input_series:
      - series: 'lanekeeper_early_arrivals_total{job="lanekeeper", instance="one"}'
        values: '0+10x40'
      - series: 'lanekeeper_messages_total{job="lanekeeper", instance="one", fate="applied"}'
        values: '0+100x40'
      - series: 'lanekeeper_early_arrivals_total{job="few", instance="three"}'
        values: '0+1x40'
      - series: 'lanekeeper_messages_total{job="few", instance="three", fate="applied"}'
        values: '0+100x40'
    alert_rule_test:
      - eval_time: 30m
        alertname: LanekeeperEarlyArrivals
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: more than 5 % of the messages arrive before their predecessors"
              runbook: ops/README.md#many-early-arrivals
  - name: LanekeeperHandlerHangs
    interval: 1m
    input_series:
      - series: 'lanekeeper_handlers_hanging{job="lanekeeper", instance="one"}'
        values: '0x10 1x20'
      - series: 'lanekeeper_unfinished_oldest_seconds{job="lanekeeper", instance="one"}'
        values: '0x10 600x20'
      - series: 'lanekeeper_handlers_hanging{job="none", instance="three"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 12m
        alertname: LanekeeperHandlerHangs
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: a handler has not returned for more than a minute"
              runbook: ops/README.md#a-handler-hangs
      - eval_time: 20m
        alertname: LanekeeperLate
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: a message has waited for 10m 0s"
              runbook: ops/README.md#messages-are-late
  - name: LanekeeperGroupFull
    interval: 1m
    input_series:
      - series: 'lanekeeper_group_full_total{job="lanekeeper", instance="one"}'
        values: '0x10 5x20'
      - series: 'lanekeeper_group_full_total{job="none", instance="three"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperGroupFull
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: a message group is full and blocks its queue"
              runbook: ops/README.md#a-group-is-full
  - name: LanekeeperDeadLetters
    interval: 1m
    input_series:
      - series: 'lanekeeper_dead_letters{job="lanekeeper", instance="one"}'
        values: '4x20 6x20'
      - series: 'lanekeeper_dead_letters{job="old", instance="three"}'
        values: '9x40'
    alert_rule_test:
      - eval_time: 25m
        alertname: LanekeeperDeadLetters
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: 2 new dead letters"
              runbook: ops/README.md#new-dead-letters
  - name: LanekeeperConflicts
    interval: 1m
    input_series:
      - series: 'lanekeeper_messages_total{job="lanekeeper", instance="one", fate="conflict"}'
        values: '0x10 1x20'
      - series: 'lanekeeper_messages_total{job="none", instance="three", fate="conflict"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperConflicts
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: a message came again with different content"
              runbook: ops/README.md#a-conflict
  - name: LanekeeperHandlerFails
    interval: 1m
    input_series:
      - series: 'lanekeeper_attempts_failed_total{job="lanekeeper", instance="one", kind="failed"}'
        values: '0+10x30'
      - series: 'lanekeeper_attempts_total{job="lanekeeper", instance="one"}'
        values: '0+100x30'
      - series: 'lanekeeper_attempts_failed_total{job="outage", instance="three", kind="environment"}'
        values: '0+90x30'
      - series: 'lanekeeper_attempts_total{job="outage", instance="three"}'
        values: '0+100x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: LanekeeperHandlerFails
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: more than 5 % of the handler runs fail"
              runbook: ops/README.md#the-handler-fails
  - name: LanekeeperLeasesLost
    interval: 1m
    input_series:
      - series: 'lanekeeper_leases_lost_total{job="lanekeeper", instance="one"}'
        values: '0x10 2x20'
      - series: 'lanekeeper_leases_lost_total{job="lanekeeper", instance="two"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: LanekeeperLeasesLost
        exp_alerts:
          - exp_labels: {severity: ticket, instance: one, job: lanekeeper}
            exp_annotations:
              summary: "one: leases ended while their messages were being processed"
              runbook: ops/README.md#leases-are-lost
  - name: LanekeeperAcknowledgesRefused
    interval: 1m
    input_series:
      - series: 'lanekeeper_acknowledgements_total{job="lanekeeper", instance="one", result="accepted"}'
        values: '0+100x30'
      - series: 'lanekeeper_acknowledgements_total{job="lanekeeper", instance="one", result="late"}'
        values: '0+5x30'
      - series: 'lanekeeper_acknowledgements_total{job="lanekeeper", instance="two", result="accepted"}'
        values: '0+1000x30'
      - series: 'lanekeeper_acknowledgements_total{job="lanekeeper", instance="two", result="late"}'
        values: '0+1x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: LanekeeperAcknowledgesRefused
        exp_alerts:
          - exp_labels: {severity: ticket, instance: one, job: lanekeeper}
            exp_annotations:
              summary: "one: more than 1 % of the acknowledgements are late or refused"
              runbook: ops/README.md#leases-are-lost
  - name: LanekeeperPoolExhausted
    interval: 1m
    input_series:
      - series: 'hikaricp_connections_pending{job="lanekeeper", instance="one", pool="lanekeeper"}'
        values: '3x20'
      - series: 'hikaricp_connections_active{job="lanekeeper", instance="one", pool="lanekeeper"}'
        values: '4x20' # The server refuses further connections.
      - series: 'hikaricp_connections_max{job="lanekeeper", instance="one", pool="lanekeeper"}'
        values: '10x20'
      - series: 'hikaricp_connections_pending{job="lanekeeper", instance="two", pool="lanekeeper"}'
        values: '0x20'
      - series: 'hikaricp_connections_active{job="lanekeeper", instance="two", pool="lanekeeper"}'
        values: '10x20'
      - series: 'hikaricp_connections_max{job="lanekeeper", instance="two", pool="lanekeeper"}'
        values: '10x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: LanekeeperPoolExhausted
        exp_alerts:
          - exp_labels: {severity: ticket, instance: one, job: lanekeeper, pool: lanekeeper}
            exp_annotations:
              summary: "one: 3 threads wait for a database connection"
              runbook: ops/README.md#threads-wait-for-a-connection
  - name: LanekeeperPurgeBehind
    interval: 1m
    input_series:
      - series: 'lanekeeper_purge_lag_seconds{job="lanekeeper", instance="one"}'
        values: '7200x40'
      - series: 'lanekeeper_purge_lag_seconds{job="catching-up", instance="two"}'
        values: '7200-180x40'
    alert_rule_test:
      - eval_time: 35m
        alertname: LanekeeperPurgeBehind
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: rows that expired 2h 0m 0s ago are still stored"
              runbook: ops/README.md#the-purge-is-behind
  - name: LanekeeperOutboxStuck
    interval: 1m
    input_series:
      - series: 'lanekeeper_outbox_oldest_seconds{job="lanekeeper", instance="one"}'
        values: '0+60x10'
      - series: 'lanekeeper_outbox_oldest_seconds{job="takeover", instance="two"}'
        values: '0x7 70 0 30'
    alert_rule_test:
      - eval_time: 8m
        alertname: LanekeeperOutboxStuck
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: a message has waited in the outbox for 8m 0s"
              runbook: ops/README.md#the-outbox-is-stuck
  - name: LanekeeperVersionsDiffer
    interval: 1m
    input_series:
      - series: 'lanekeeper_build_info{job="lanekeeper", instance="one", version="1.0.0", mode="simple"}'
        values: '1x90'
      - series: 'lanekeeper_build_info{job="lanekeeper", instance="two", version="1.1.0", mode="simple"}'
        values: '1x90'
      - series: 'lanekeeper_build_info{job="same", instance="three", version="1.1.0", mode="push"}'
        values: '1x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: LanekeeperVersionsDiffer
        exp_alerts:
          - exp_labels: {severity: ticket, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: workers of 2 versions have run side by side for an hour"
              runbook: ops/README.md#versions-differ
