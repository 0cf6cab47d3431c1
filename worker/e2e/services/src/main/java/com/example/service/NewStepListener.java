package com.example.service;

import dev.lanekeeper.spring.LaneHandler;
import dev.lanekeeper.spring.LaneListener;
import org.springframework.context.annotation.Profile;

/** The {@link OldStepListener} after its migration. */
@Profile("new")
@LaneListener(
    topic = "${topic}",
    consumerGroup = "${topic}",
    groupKey = "json:/customer",
    dedupKey = "json:/eventId")
record NewStepListener(Steps steps) {

  @LaneHandler
  void onMessage(Step step) {
    steps.record(step);
  }
}
