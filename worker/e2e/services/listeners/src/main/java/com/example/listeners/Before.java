package com.example.listeners;

import static org.apache.rocketmq.spring.annotation.ConsumeMode.ORDERLY;

import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.support.DefaultRocketMQListenerContainer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** The shapes under rocketmq-spring. */
@Configuration(proxyBeanMethods = false)
@Profile("before")
class Before {

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-caught",
      consumeMode = ORDERLY)
  static class Caught extends Shapes.Caught {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-flaky",
      consumeMode = ORDERLY)
  static class Flaky extends Shapes.Flaky {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-locked",
      consumeMode = ORDERLY)
  static class Locked extends Shapes.Locked {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-sending",
      consumeMode = ORDERLY)
  static class Sending extends Shapes.Sending {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-nested",
      consumeMode = ORDERLY)
  static class Nested extends Shapes.Nested {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-calling",
      consumeMode = ORDERLY)
  static class Calling extends Shapes.Calling {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-whole",
      consumeMode = ORDERLY)
  static class Whole extends Shapes.Whole {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-untyped",
      consumeMode = ORDERLY)
  static class Untyped extends Shapes.Untyped {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-tenant",
      consumeMode = ORDERLY)
  static class Tenant extends Shapes.TenantWithHook {}

  @Component
  @RocketMQMessageListener(
      topic = "${topic}",
      consumerGroup = "before-disabled",
      consumeMode = ORDERLY)
  static class Disabled extends Shapes.Disabled {}

  /** Extends the time for which a listener waits for the NameServer, for a busy build machine. */
  @Bean
  static BeanPostProcessor routeTimeout() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof DefaultRocketMQListenerContainer container) {
          container.getConsumer().setMqClientApiTimeout(30_000);
        }
        return bean;
      }
    };
  }
}
