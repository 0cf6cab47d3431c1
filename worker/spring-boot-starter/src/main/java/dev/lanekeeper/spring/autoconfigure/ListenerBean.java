package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.spring.LaneListener;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodParameter;
import org.springframework.core.env.Environment;

/** A bean with {@link LaneListener} on its class or its {@code @Bean} method. Immutable. */
record ListenerBean(String name, Object bean, LaneListener annotation, Environment environment) {
  static List<ListenerBean> findAll(ApplicationContext context) {
    return Stream.of(context.getBeanNamesForAnnotation(LaneListener.class))
        .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
        .map(name ->
            new ListenerBean(
                name,
                context.getBean(name),
                requireNonNull(context.findAnnotationOnBean(name, LaneListener.class)),
                context.getEnvironment()))
        .toList();
  }

  String topic() {
    return resolve("topic", annotation.topic());
  }

  String consumerGroup() {
    return resolve("consumerGroup", annotation.consumerGroup());
  }

  boolean isTransactional() {
    return annotation.transactional();
  }

  /** Returns rocketmq-spring's way to read the argument of {@code onMessage}, if it applies. */
  Optional<Arguments> inheritedArguments(ApplicationContext context, MethodParameter payload) {
    return isTransactional()
        ? Optional.empty()
        : Optional.of(new RocketMqArguments(context, payload));
  }

  Class<?> beanClass() {
    return AopProxyUtils.ultimateTargetClass(bean);
  }

  Optional<String> dataSource() {
    return find("dataSource", annotation.dataSource());
  }

  Optional<String> transactionManager() {
    return find("transactionManager", annotation.transactionManager());
  }

  /** Sets the consumer's handler, and the settings from the annotation. */
  void configure(Lanekeeper.ConsumerBuilder consumer, MessageHandler handler) {
    consumer.handler(name, isTransactional() ? handler : withoutTransaction(handler));
    if (handler instanceof MethodDispatcher methods) {
      consumer.redriveKnownTypes(MethodDispatcher.UNKNOWN_TYPE, methods::knows);
    }
    set(consumer, "groupKey", annotation.groupKey());
    set(consumer, "dedupKey", annotation.dedupKey());
    set(consumer, "sequenceKey", annotation.sequenceKey());
    set(consumer, "typeKey", annotation.typeKey());
    set(consumer, "tags", annotation.tags());
    set(consumer, "sqlFilter", annotation.sqlFilter());
    set(consumer, "messagesPerTransaction", annotation.messagesPerTransaction());
  }

  private NonTransactionalHandler withoutTransaction(MessageHandler handler) {
    if (handler instanceof NonTransactionalHandler own) {
      return own;
    }
    if (handler instanceof MethodDispatcher methods
        && !(handler instanceof BatchHandler)
        && annotation.messagesPerTransaction().isEmpty()) {
      return methods::dispatch;
    }
    throw new SetupException(
        origin("transactional")
            + " is false, but a batch method, messagesPerTransaction and a MessageHandler need the transaction.",
        "Remove transactional = false, or use a method that takes one message.");
  }

  private void set(Lanekeeper.ConsumerBuilder consumer, String attribute, String text) {
    find(attribute, text).ifPresent(value -> consumer.set(attribute, value, origin(attribute)));
  }

  private Optional<String> find(String attribute, String text) {
    return Optional.of(resolve(attribute, text)).filter(value -> !value.isEmpty());
  }

  private String resolve(String attribute, String text) {
    try {
      return environment.resolveRequiredPlaceholders(text);
    } catch (IllegalArgumentException missing) {
      throw new SetupException(
          origin(attribute) + ": " + missing.getMessage() + ".", "Define the property.");
    }
  }

  String origin(String attribute) {
    return "@LaneListener(" + attribute + ") of bean '" + name + "'";
  }
}
