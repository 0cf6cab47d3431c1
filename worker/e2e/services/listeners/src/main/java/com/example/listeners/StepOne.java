package com.example.listeners;

import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.spring.LaneListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

/** The shapes under Lanekeeper, without its transaction. */
@Configuration(proxyBeanMethods = false)
@Profile("after")
class StepOne {

  @LaneListener(topic = "${topic}", consumerGroup = "after-caught", transactional = false)
  static class Caught extends Shapes.Caught {}

  @LaneListener(
      topic = "${topic}",
      consumerGroup = "after-flaky",
      transactional = false,
      groupKey = "json:/customer")
  static class Flaky extends Shapes.Flaky {}

  @LaneListener(
      topic = "${topic}",
      consumerGroup = "after-locked",
      transactional = false,
      groupKey = "json:/customer")
  static class Locked extends Shapes.Locked {}

  @LaneListener(topic = "${topic}", consumerGroup = "after-sending", transactional = false)
  static class Sending extends Shapes.Sending {}

  @LaneListener(topic = "${topic}", consumerGroup = "after-nested", transactional = false)
  static class Nested extends Shapes.Nested {}

  @LaneListener(
      topic = "${topic}",
      consumerGroup = "after-calling",
      transactional = false,
      groupKey = "json:/customer")
  static class Calling extends Shapes.Calling {}

  @LaneListener(topic = "${topic}", consumerGroup = "after-whole", transactional = false)
  static class Whole extends Shapes.Whole {}

  @LaneListener(topic = "${topic}", consumerGroup = "after-untyped", transactional = false)
  static class Untyped extends Shapes.Untyped {}

  @LaneListener(topic = "${topic}", consumerGroup = "after-tenant", transactional = false)
  static class Tenant extends Shapes.Tenant {}

  @LaneListener(topic = "${topic}", consumerGroup = "after-disabled", transactional = false)
  static class Disabled extends Shapes.Disabled {}

  /** Replaces the hook, as the refused start advises. */
  @Bean
  MessageInterceptor tenantInterceptor() {
    return (message, invocation) -> {
      Shapes.TENANT.set(message.property("tenant").orElse(null));
      try {
        invocation.proceed();
      } finally {
        Shapes.TENANT.remove();
      }
    };
  }
}
