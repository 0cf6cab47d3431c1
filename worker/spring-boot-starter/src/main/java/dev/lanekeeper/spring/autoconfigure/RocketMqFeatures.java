package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.Lanekeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Finds the features of rocketmq-spring that a listener still uses. Each is honoured, or stops the
 * start. Thread-safe.
 */
record RocketMqFeatures(LanekeeperProperties properties) {

  private static final Logger log = LoggerFactory.getLogger(RocketMqFeatures.class);

  private static final String PACKAGE = "org.apache.rocketmq.spring.";
  private static final String NAMESPACE_V2 = "rocketmq.consumer.namespace-v2";

  /** Returns whether the listener consumes. */
  boolean isEnabled(ListenerBean listener) {
    if (properties.isListenerEnabled(listener.consumerGroup(), listener.topic())) {
      return true;
    }
    log.info(
        "{} does not consume, because rocketmq.consumer.listeners.{}.{} is false",
        listener.beanClass().getName(),
        listener.consumerGroup(),
        listener.topic());
    return false;
  }

  /** Sets the namespace of rocketmq-spring, unless {@code lanekeeper.*} has one. */
  void inheritNamespace(Lanekeeper.ConsumerBuilder consumer) {
    properties
        .inheritedNamespaceV2()
        .ifPresent(name -> consumer.set("namespace-v2", name, NAMESPACE_V2));
  }

  /** Throws a {@link SetupException} for a feature that Lanekeeper cannot honour. */
  void check(ListenerBean listener) {
    if (MergedAnnotations.from(
            listener.beanClass(), MergedAnnotations.SearchStrategy.INHERITED_ANNOTATIONS)
        .isPresent(PACKAGE + "annotation.RocketMQMessageListener")) {
      throw refusal(
          listener,
          "has both @RocketMQMessageListener and @LaneListener, so two consumers call it.",
          "Remove @RocketMQMessageListener.");
    }
    if (implementsInterface(listener, "core.RocketMQPushConsumerLifecycleListener")) {
      throw refusal(
          listener,
          "has prepareStart, which Lanekeeper does not call.",
          "Remove RocketMQPushConsumerLifecycleListener. Replace a hook with a MessageInterceptor"
              + " bean, setConsumeFromWhere with lanekeeper.start-from, and a number of threads with"
              + " lanekeeper.concurrency.");
    }
    if (implementsInterface(listener, "core.RocketMQReplyListener")) {
      throw refusal(
          listener,
          "is a RocketMQReplyListener, but Lanekeeper sends no replies.",
          "Keep @RocketMQMessageListener for this class.");
    }
  }

  private static boolean implementsInterface(ListenerBean listener, String name) {
    ClassLoader loader = listener.beanClass().getClassLoader();
    return ClassUtils.isPresent(PACKAGE + name, loader)
        && ClassUtils.resolveClassName(PACKAGE + name, loader)
            .isAssignableFrom(listener.beanClass());
  }

  private static SetupException refusal(ListenerBean listener, String finding, String action) {
    return new SetupException(
        "The listener " + listener.beanClass().getName() + " " + finding, action);
  }
}
