package com.example.service;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.OutboxTemplate;
import java.util.concurrent.TimeUnit;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;

/** Records each step (test event), and passes it on through the outbox. */
@Profile("steps")
@LaneListener(
    topic = "${topic}",
    consumerGroup = "${topic}",
    groupKey = "json:/customer",
    dedupKey = "json:/eventId")
class StepListener {
  private final Steps steps;
  private final OutboxTemplate outbox;
  private final JdbcTemplate jdbc;
  private final Stack stack;

  StepListener(Steps steps, OutboxTemplate outbox, JdbcTemplate jdbc, Stack stack) {
    this.stack = stack;
    this.steps = steps;
    this.outbox = outbox;
    this.jdbc = jdbc;
  }

  @LaneHandler("step")
  void on(Step step, Message message) throws InterruptedException {
    step.requireDateAsSent();
    steps.record(step);
    outbox.send(message.topic() + "-echo", step.customer(), "echo", step);
    while (step.number()
        > jdbc.queryForObject("select last_step from test_control", Integer.class)) {
      TimeUnit.MILLISECONDS.sleep(100);
    }
    if (step.last()
        && step.customer()
            .equals(
                jdbc.queryForObject("select rejected_customer from test_control", String.class))) {
      stack.reject(step);
    }
  }
}
