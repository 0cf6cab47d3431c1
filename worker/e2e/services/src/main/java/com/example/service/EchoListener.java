package com.example.service;

import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import org.springframework.context.annotation.Profile;

/** Records the steps (test events) that went through the outbox. */
@Profile("steps")
@LaneListener(topic = "${topic}-echo", consumerGroup = "${topic}-echo")
class EchoListener {
  private final StepMapper mapper;

  EchoListener(StepMapper mapper) {
    this.mapper = mapper;
  }

  @LaneHandler("echo")
  void on(Step step) {
    step.requireDateAsSent();
    mapper.insert("outbox", step, TestService.PID);
  }
}
