package com.example.service;

import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/**
 * Sends the steps (test events) with rocketmq-spring. After every third step, it sends the previous
 * one again.
 */
@Component
@ConditionalOnProperty("send.steps")
class StepProducer implements ApplicationRunner {
  private final RocketMQTemplate template;
  private final String topic;
  private final int customers;
  private final int first;
  private final int steps;

  StepProducer(
      RocketMQTemplate template,
      @Value("${topic}") String topic,
      @Value("${send.customers}") int customers,
      @Value("${send.first:1}") int first,
      @Value("${send.steps}") int steps) {
    this.template = template;
    this.topic = topic;
    this.customers = customers;
    this.first = first;
    this.steps = steps;
  }

  @Override
  public void run(ApplicationArguments arguments) {
    for (int number = first; number <= steps; number++) {
      for (int customer = 0; customer < customers; customer++) {
        send(Step.of(customer, number, number == steps));
        if (number % 3 == 0) {
          send(Step.of(customer, number - 1, false));
        }
      }
    }
  }

  private void send(Step step) {
    template.syncSendOrderly(topic + ":step", step, step.customer());
  }
}
