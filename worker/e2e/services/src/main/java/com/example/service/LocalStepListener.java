package com.example.service;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.OutboxTemplate;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Sends three steps (test events) for each of two customers through the outbox, and records them.
 * It rejects each second step while the table test_control names a customer.
 */
@Profile("local")
@LaneListener(topic = "steps", consumerGroup = "local")
class LocalStepListener implements ApplicationRunner {
  private final StepMapper mapper;
  private final JdbcTemplate jdbc;
  private final OutboxTemplate outbox;
  private final TransactionTemplate transaction;

  LocalStepListener(
      StepMapper mapper,
      JdbcTemplate jdbc,
      OutboxTemplate outbox,
      TransactionTemplate transaction) {
    this.mapper = mapper;
    this.jdbc = jdbc;
    this.outbox = outbox;
    this.transaction = transaction;
  }

  @Override
  public void run(ApplicationArguments arguments) {
    for (int index = 0; index < 6; index++) {
      Step step = Step.of(index % 2, index / 2 + 1, false);
      transaction.executeWithoutResult(
          status -> outbox.send("steps", step.customer(), "step", step));
    }
  }

  @LaneHandler
  void on(Step step) {
    mapper.insert("mybatis", step, TestService.PID);
    if (step.number() == 2
        && !""
            .equals(
                jdbc.queryForObject("select rejected_customer from test_control", String.class))) {
      throw new RejectedMessageException("the step is rejected");
    }
  }
}
