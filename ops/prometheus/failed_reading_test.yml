# A gauge is NaN while a worker cannot read it. Its alert outlasts that, and ends with the next zero.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: LanekeeperQueueBlocked
    interval: 1m
    input_series:
      - series: 'lanekeeper_queues_blocked{job="lanekeeper", instance="one"}'
        values: '3x5 NaN NaN NaN 0x5'
    alert_rule_test:
      - eval_time: 8m
        alertname: LanekeeperQueueBlocked
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: 3 queues are blocked"
              runbook: ops/README.md#a-queue-is-blocked
      - eval_time: 10m
        alertname: LanekeeperQueueBlocked
  - name: LanekeeperMessagesInRetryTopic
    interval: 1m
    input_series:
      - series: 'lanekeeper_backlog_retry{job="lanekeeper", instance="one"}'
        values: '3x5 NaN NaN NaN 0x5'
    alert_rule_test:
      - eval_time: 8m
        alertname: LanekeeperMessagesInRetryTopic
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: messages wait in the retry topic, which workers do not read"
              runbook: ops/README.md#messages-are-in-the-retry-topic
      - eval_time: 10m
        alertname: LanekeeperMessagesInRetryTopic
  - name: LanekeeperBrokerDeadLetters
    interval: 1m
    input_series:
      - series: 'lanekeeper_broker_dead_letters{job="lanekeeper", instance="one"}'
        values: '3x5 NaN NaN NaN 0x5'
    alert_rule_test:
      - eval_time: 8m
        alertname: LanekeeperBrokerDeadLetters
        exp_alerts:
          - exp_labels: {severity: page, job: lanekeeper}
            exp_annotations:
              summary: "lanekeeper: RocketMQ has moved messages to its dead-letter topic"
              runbook: ops/README.md#rocketmq-has-dead-lettered-messages
      - eval_time: 10m
        alertname: LanekeeperBrokerDeadLetters
