package com.example.service;

import org.apache.rocketmq.spring.annotation.ConsumeMode;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** The listener that the service had before it used Lanekeeper. */
@Component
@Profile("old")
@RocketMQMessageListener(
    topic = "${topic}",
    consumerGroup = "${topic}",
    consumeMode = ConsumeMode.ORDERLY)
record OldStepListener(Steps steps) implements RocketMQListener<Step> {
  @Override
  public void onMessage(Step step) {
    steps.record(step);
  }
}
