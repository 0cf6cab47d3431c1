# Alerts for workers. Each links to its section of ops/README.md, and alerts_test.yml has a case for each.
# Use one job for each consumer group. All its workers report the same groups, held messages and dead letters: hence max by (job).
# Check with: promtool check rules alerts.yml && promtool test rules *_test.yml
groups:
  - name: lanekeeper
    rules:
      # increase() misses what a worker has counted before its first scrape. So each of these rules takes the whole value
      # of a new series, or of a worker that has restarted under the same name, and otherwise the increase.
      - record: lanekeeper:acknowledgements:increase10m
        expr: |
          (max_over_time(lanekeeper_acknowledgements_total[10m]) unless last_over_time(lanekeeper_acknowledgements_total[1h] offset 10m))
          or (lanekeeper_acknowledgements_total > 0 and on (job, instance) time() - process_start_time_seconds < 600)
          or increase(lanekeeper_acknowledgements_total[10m])
      - record: lanekeeper:attempts:increase10m
        expr: |
          (max_over_time(lanekeeper_attempts_total[10m]) unless last_over_time(lanekeeper_attempts_total[1h] offset 10m))
          or (lanekeeper_attempts_total > 0 and on (job, instance) time() - process_start_time_seconds < 600)
          or increase(lanekeeper_attempts_total[10m])
      - record: lanekeeper:attempts_failed:increase10m
        expr: |
          (max_over_time(lanekeeper_attempts_failed_total[10m]) unless last_over_time(lanekeeper_attempts_failed_total[1h] offset 10m))
          or (lanekeeper_attempts_failed_total > 0 and on (job, instance) time() - process_start_time_seconds < 600)
          or increase(lanekeeper_attempts_failed_total[10m])
      - record: lanekeeper:early_arrivals:increase10m
        expr: |
          (max_over_time(lanekeeper_early_arrivals_total[10m]) unless last_over_time(lanekeeper_early_arrivals_total[1h] offset 10m))
          or (lanekeeper_early_arrivals_total > 0 and on (job, instance) time() - process_start_time_seconds < 600)
          or increase(lanekeeper_early_arrivals_total[10m])
      - record: lanekeeper:group_full:increase10m
        expr: |
          (max_over_time(lanekeeper_group_full_total[10m]) unless last_over_time(lanekeeper_group_full_total[1h] offset 10m))
          or (lanekeeper_group_full_total > 0 and on (job, instance) time() - process_start_time_seconds < 600)
          or increase(lanekeeper_group_full_total[10m])
      - record: lanekeeper:leases_lost:increase15m
        expr: |
          (max_over_time(lanekeeper_leases_lost_total[15m]) unless last_over_time(lanekeeper_leases_lost_total[1h] offset 15m))
          or (lanekeeper_leases_lost_total > 0 and on (job, instance) time() - process_start_time_seconds < 900)
          or increase(lanekeeper_leases_lost_total[15m])
      - record: lanekeeper:messages:increase10m
        expr: |
          (max_over_time(lanekeeper_messages_total[10m]) unless last_over_time(lanekeeper_messages_total[1h] offset 10m))
          or (lanekeeper_messages_total > 0 and on (job, instance) time() - process_start_time_seconds < 600)
          or increase(lanekeeper_messages_total[10m])
      - record: lanekeeper:messages:increase15m
        expr: |
          (max_over_time(lanekeeper_messages_total[15m]) unless last_over_time(lanekeeper_messages_total[1h] offset 15m))
          or (lanekeeper_messages_total > 0 and on (job, instance) time() - process_start_time_seconds < 900)
          or increase(lanekeeper_messages_total[15m])
      - record: lanekeeper:parkings:increase10m
        expr: |
          (max_over_time(lanekeeper_parkings_total[10m]) unless last_over_time(lanekeeper_parkings_total[1h] offset 10m))
          or (lanekeeper_parkings_total > 0 and on (job, instance) time() - process_start_time_seconds < 600)
          or increase(lanekeeper_parkings_total[10m])
      - record: lanekeeper:queue_truncations:increase15m
        expr: |
          (max_over_time(lanekeeper_queue_truncations_total[15m]) unless last_over_time(lanekeeper_queue_truncations_total[1h] offset 15m))
          or (lanekeeper_queue_truncations_total > 0 and on (job, instance) time() - process_start_time_seconds < 900)
          or increase(lanekeeper_queue_truncations_total[15m])
      - record: lanekeeper:reordered:increase15m
        expr: |
          (max_over_time(lanekeeper_reordered_total[15m]) unless last_over_time(lanekeeper_reordered_total[1h] offset 15m))
          or (lanekeeper_reordered_total > 0 and on (job, instance) time() - process_start_time_seconds < 900)
          or increase(lanekeeper_reordered_total[15m])
      - record: lanekeeper:unordered_deliveries:increase15m
        expr: |
          (max_over_time(lanekeeper_unordered_deliveries_total[15m]) unless last_over_time(lanekeeper_unordered_deliveries_total[1h] offset 15m))
          or (lanekeeper_unordered_deliveries_total > 0 and on (job, instance) time() - process_start_time_seconds < 900)
          or increase(lanekeeper_unordered_deliveries_total[15m])

      # One NaN would make deriv() of its whole range NaN.
      - record: lanekeeper:backlog:known
        expr: lanekeeper_backlog >= 0
      # The backlogs of paused consumers. Unlike a backlog, lanekeeper_paused can lack the labels topic and consumer_group.
      - record: lanekeeper:backlog:paused
        expr: |
          lanekeeper_backlog and on (job, instance, consumer_group, topic) lanekeeper_paused == 1
          or lanekeeper_backlog and on (job, instance, consumer_group) lanekeeper_paused{topic=""} == 1
          or lanekeeper_backlog and on (job, instance) lanekeeper_paused{consumer_group=""} == 1

      - alert: LanekeeperWorkerDown
        expr: up{job=~".*lanekeeper.*"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"
          runbook: ops/README.md#a-worker-is-down

      # A target that leaves service discovery has no "up" series. This compares whole jobs, so a replaced pod does not count.
      - alert: LanekeeperNoWorkers
        expr: |
          count by (job) (last_over_time(up{job=~".*lanekeeper.*"}[1d]))
          unless count by (job) (up{job=~".*lanekeeper.*"})
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: all workers have left service discovery"
          runbook: ops/README.md#a-worker-is-down

      - alert: LanekeeperOutage
        expr: max by (job, instance, side) (lanekeeper_outage) == 1
        for: 3m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: an outage of {{ $labels.side }} is open"
          runbook: ops/README.md#an-outage-is-open

      - alert: LanekeeperEveryMessageFails
        expr: max by (job, instance) (lanekeeper_failing) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: many groups fail, and none succeeds"
          runbook: ops/README.md#every-message-fails

      - alert: LanekeeperPausedForLong
        expr: max by (job) (lanekeeper_paused) == 1
        for: 4h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the consumer group has been paused for four hours"
          runbook: ops/README.md#maintenance

      - alert: LanekeeperDatabaseRestored
        expr: max by (job) (lanekeeper_database_restored) == 1
        for: 3m  # --on-lost-commits rewind repairs the loss before that
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: messages are missing in the database, and the consumer group waits for an operator"
          runbook: ops/README.md#the-database-was-restored

      - alert: LanekeeperNotReceiving
        expr: lanekeeper_receive_idle_seconds > 120 unless on (job, instance, consumer_group, topic) (lanekeeper_outage == 1 or lanekeeper_paused == 1 or lanekeeper_failing == 1 or lanekeeper_lanes_busy > 0)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: no receive has returned for {{ $value | humanizeDuration }}, and no outage is known"
          runbook: ops/README.md#nothing-is-received

      # A failed reading is NaN. The last known value stands for it, so that the alert does not end and page again.
      - alert: LanekeeperQueueBlocked
        expr: |
          max by (job) (
            last_over_time((lanekeeper_queues_blocked >= 0)[15m:15s]) and lanekeeper_queues_blocked) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} queues are blocked"
          runbook: ops/README.md#a-queue-is-blocked

      - alert: LanekeeperUnorderedDelivery
        expr: sum by (job) (lanekeeper:unordered_deliveries:increase15m) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the broker delivers messages unordered"
          runbook: ops/README.md#deliveries-are-not-ordered

      - alert: LanekeeperUnorderedMessagesWait
        expr: max by (job) (lanekeeper_unordered_stored) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: unordered deliveries wait in the database"
          runbook: ops/README.md#deliveries-are-not-ordered

      - alert: LanekeeperMessagesInRetryTopic
        expr: |
          max by (job) (
            last_over_time((lanekeeper_backlog_retry >= 0)[15m:15s]) and lanekeeper_backlog_retry) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: messages wait in the retry topic, which workers do not read"
          runbook: ops/README.md#messages-are-in-the-retry-topic

      - alert: LanekeeperBrokerDeadLetters
        expr: |
          max by (job) (
            last_over_time((lanekeeper_broker_dead_letters >= 0)[15m:15s]) and lanekeeper_broker_dead_letters) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: RocketMQ has moved messages to its dead-letter topic"
          runbook: ops/README.md#rocketmq-has-dead-lettered-messages

      - alert: LanekeeperBrokerMissing
        expr: max by (job) (lanekeeper_brokers_missing) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: a broker is missing, and its messages are not delivered"
          runbook: ops/README.md#a-broker-is-missing

      - alert: LanekeeperQueuesUnread
        expr: max by (job) (lanekeeper_queues_unread) > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: producers write to {{ $value }} queues that no consumer reads"
          runbook: ops/README.md#queues-that-no-consumer-reads

      # Only NaN differs from itself.
      - alert: LanekeeperBacklogUnknown
        expr: |
          count by (job) (
            lanekeeper_backlog != lanekeeper_backlog
            or lanekeeper_backlog_oldest_seconds != lanekeeper_backlog_oldest_seconds)
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: the backlog or its age cannot be read"
          runbook: ops/README.md#the-backlog-is-unknown

      - alert: LanekeeperBrokerLostMessages
        expr: sum by (job) (lanekeeper:queue_truncations:increase15m) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: a broker has lost the last messages of a queue"
          runbook: ops/README.md#a-broker-has-lost-messages

      - alert: LanekeeperMessagesReordered
        expr: sum by (job) (lanekeeper:reordered:increase15m) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: messages were overtaken by later ones of their group"
          runbook: ops/README.md#messages-were-reordered

      - alert: LanekeeperBacklogGrows
        expr: |
          max by (job) (
            last_over_time(lanekeeper:backlog:known[2m]) > 1000 and deriv(lanekeeper:backlog:known[15m]) > 0
            unless on (job, instance, consumer_group, topic) lanekeeper:backlog:paused)
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} messages wait, and the backlog grows"
          runbook: ops/README.md#messages-are-late

      - alert: LanekeeperLate
        expr: max by (job) (lanekeeper_unfinished_oldest_seconds > 300 unless lanekeeper_paused == 1)
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a message has waited for {{ $value | humanizeDuration }}"
          runbook: ops/README.md#messages-are-late

      # Counts new ones only, so that groups that stay parked do not hide them.
      - alert: LanekeeperGroupsParked
        expr: sum by (job, reason) (lanekeeper:parkings:increase10m) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: message groups were parked, reason: {{ $labels.reason }}"
          runbook: ops/README.md#a-group-is-parked

      - alert: LanekeeperGroupParkedForLong
        expr: max by (job) (lanekeeper_groups{state="parked"}) > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: message groups have been parked for a day, {{ $value }} now"
          runbook: ops/README.md#a-group-is-parked

      - alert: LanekeeperRedrivesExhausted
        expr: max by (job) (lanekeeper_redrives_exhausted) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} message groups are still parked after their last automatic redrive"
          runbook: ops/README.md#a-group-is-parked

      - alert: LanekeeperManyGroupsParked
        expr: sum by (job) (lanekeeper:parkings:increase10m) > 50
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: {{ $value | humanize }} groups were parked within ten minutes, probably for one reason"
          runbook: ops/README.md#many-groups-are-parked-at-once

      - alert: LanekeeperGroupPausedForLong
        expr: max by (job) (lanekeeper_groups{state="paused"}) > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a message group has been paused for a day"
          runbook: ops/README.md#a-group-is-paused-for-long

      # A group also waits while its held message keeps failing. The runbook tells that from a missing message.
      - alert: LanekeeperHeldForLong
        expr: max by (job) (lanekeeper_groups{state="waiting"}) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} message groups hold messages behind a missing or failing one"
          runbook: ops/README.md#messages-are-late

      - alert: LanekeeperEarlyArrivals
        expr: sum by (job) (lanekeeper:early_arrivals:increase10m) > 0.05 * sum by (job) (lanekeeper:messages:increase10m)
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: more than 5 % of the messages arrive before their predecessors"
          runbook: ops/README.md#many-early-arrivals

      - alert: LanekeeperHandlerHangs
        expr: sum by (job) (lanekeeper_handlers_hanging) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: a handler has not returned for more than a minute"
          runbook: ops/README.md#a-handler-hangs

      - alert: LanekeeperGroupFull
        expr: sum by (job) (lanekeeper:group_full:increase10m) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: a message group is full and blocks its queue"
          runbook: ops/README.md#a-group-is-full

      - alert: LanekeeperDeadLetters
        # The second part compares a new worker's first value with that of its predecessors.
        expr: |
          max by (job) (delta(lanekeeper_dead_letters[15m])) > 0
          or max by (job) (lanekeeper_dead_letters) - max by (job) (last_over_time(lanekeeper_dead_letters[1h] offset 15m)) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: {{ $value | humanize }} new dead letters"
          runbook: ops/README.md#new-dead-letters

      - alert: LanekeeperConflicts
        expr: sum by (job) (lanekeeper:messages:increase15m{fate="conflict"}) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: a message came again with different content"
          runbook: ops/README.md#a-conflict

      - alert: LanekeeperHandlerFails
        expr: |
          sum by (job) (lanekeeper:attempts_failed:increase10m{kind!="environment"})
            > 0.05 * sum by (job) (lanekeeper:attempts:increase10m)
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: more than 5 % of the handler runs fail"
          runbook: ops/README.md#the-handler-fails

      - alert: LanekeeperLeasesLost
        expr: lanekeeper:leases_lost:increase15m > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: leases ended while their messages were being processed"
          runbook: ops/README.md#leases-are-lost

      - alert: LanekeeperAcknowledgesRefused
        expr: |
          sum by (job, instance) (lanekeeper:acknowledgements:increase10m{result!="accepted"})
            > 0.01 * sum by (job, instance) (lanekeeper:acknowledgements:increase10m)
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: more than 1 % of the acknowledgements are late or refused"
          runbook: ops/README.md#leases-are-lost

      - alert: LanekeeperPoolExhausted
        expr: hikaricp_connections_pending > 0 and on (job, instance, pool) hikaricp_connections_active > 0 unless on (job, instance, pool) hikaricp_connections_idle > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} threads wait for a database connection"
          runbook: ops/README.md#threads-wait-for-a-connection

      - alert: LanekeeperPurgeBehind
        expr: max by (job) (lanekeeper_purge_lag_seconds) > 3600
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: rows that expired {{ $value | humanizeDuration }} ago are still stored"
          runbook: ops/README.md#the-purge-is-behind

      - alert: LanekeeperOutboxStuck
        expr: max by (job) (lanekeeper_outbox_oldest_seconds) > 60
        for: 4m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }}: a message has waited in the outbox for {{ $value | humanizeDuration }}"
          runbook: ops/README.md#the-outbox-is-stuck

      - alert: LanekeeperVersionsDiffer
        expr: count by (job) (count by (job, version) (lanekeeper_build_info)) > 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }}: workers of {{ $value }} versions have run side by side for an hour"
          runbook: ops/README.md#versions-differ
