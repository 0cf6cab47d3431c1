package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.spring.LaneListener;
import dev.lanekeeper.spring.PayloadConverter;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/** A bean with {@link LaneListener} on its class or its {@code @Bean} method. Immutable. */
record ListenerBean(String name, Object bean, LaneListener annotation, Environment environment) {
  static List<ListenerBean> findAll(ApplicationContext context) {
    return Stream.of(context.getBeanNamesForAnnotation(LaneListener.class))
        .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
        .map(
            name ->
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

  /** Sets the consumer's handler, and the settings from the annotation. */
  void configure(Lanekeeper.ConsumerBuilder consumer, PayloadConverter converter) {
    consumer.handler(name, MethodDispatcher.handlerOf(bean, converter, environment));
    set(consumer, "groupKey", annotation.groupKey());
    set(consumer, "dedupKey", annotation.dedupKey());
    set(consumer, "sequenceKey", annotation.sequenceKey());
    set(consumer, "typeKey", annotation.typeKey());
    set(consumer, "tags", annotation.tags());
  }

  private void set(Lanekeeper.ConsumerBuilder consumer, String attribute, String text) {
    String value = resolve(attribute, text);
    if (!value.isEmpty()) {
      consumer.set(attribute, value, origin(attribute));
    }
  }

  private String resolve(String attribute, String text) {
    try {
      return environment.resolveRequiredPlaceholders(text);
    } catch (IllegalArgumentException missing) {
      throw new SetupException(
          origin(attribute) + ": " + missing.getMessage() + ".", "Define the property.");
    }
  }

  private String origin(String attribute) {
    return "@LaneListener(" + attribute + ") of bean '" + name + "'";
  }
}
