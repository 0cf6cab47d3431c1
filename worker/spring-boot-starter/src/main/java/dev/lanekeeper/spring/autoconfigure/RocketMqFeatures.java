package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.Lanekeeper;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Finds the features of rocketmq-spring that a listener still uses. For a listener without a
 * transaction, each is honoured or stops the start. Other listeners only get a warning, because
 * released versions have ignored these features. Thread-safe.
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
    String property =
        "rocketmq.consumer.listeners." + listener.consumerGroup() + "." + listener.topic();
    if (listener.isTransactional()) {
      log.warn(
          "{} consumes although {} is false; switch the bean off with @ConditionalOnProperty",
          listener.beanClass().getName(),
          property);
    } else {
      log.info(
          "{} does not consume, because {} is false", listener.beanClass().getName(), property);
    }
    return listener.isTransactional();
  }

  /** Sets the namespace of rocketmq-spring, unless {@code lanekeeper.*} has one. */
  void inheritNamespace(ListenerBean listener, Lanekeeper.ConsumerBuilder consumer) {
    Optional<String> namespace = properties.inheritedNamespaceV2();
    if (!listener.isTransactional()) {
      namespace.ifPresent(name -> consumer.set("namespace-v2", name, NAMESPACE_V2));
    } else if (namespace.isPresent()) {
      log.warn(
          "{} ignores {}; set lanekeeper.namespace-v2",
          listener.beanClass().getName(),
          NAMESPACE_V2);
    }
  }

  /** Reports what Lanekeeper cannot honour. */
  void check(ListenerBean listener) {
    if (MergedAnnotations.from(
            listener.beanClass(), MergedAnnotations.SearchStrategy.INHERITED_ANNOTATIONS)
        .isPresent(PACKAGE + "annotation.RocketMQMessageListener")) {
      report(
          listener,
          "has both @RocketMQMessageListener and @LaneListener, so two consumers call it.",
          "Remove @RocketMQMessageListener.");
    }
    if (implementsInterface(listener, "core.RocketMQPushConsumerLifecycleListener")) {
      report(
          listener,
          "has prepareStart, which Lanekeeper does not call.",
          "Remove RocketMQPushConsumerLifecycleListener. Replace a hook with a MessageInterceptor"
              + " bean, setConsumeFromWhere with lanekeeper.start-from, and a number of threads with"
              + " lanekeeper.concurrency.");
    }
    if (implementsInterface(listener, "core.RocketMQReplyListener")) {
      report(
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

  private static void report(ListenerBean listener, String finding, String action) {
    String problem = "The listener " + listener.beanClass().getName() + " " + finding;
    if (!listener.isTransactional()) {
      throw new SetupException(problem, action);
    }
    log.warn("{} {}", problem, action);
  }
}
