package dev.lanekeeper.localbroker;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.subscription.CustomizedRetryPolicy;
import org.apache.rocketmq.remoting.protocol.subscription.GroupRetryPolicy;
import org.apache.rocketmq.remoting.protocol.subscription.GroupRetryPolicyType;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.store.MessageStore;

/**
 * The topics and consumer groups, which are the same on all brokers. A method that changes them
 * returns only when the change is visible through the proxy, so that a client can be started at
 * once.
 */
final class Catalog {
  /**
   * The retry delays of a consumer group. Retries within a client start at the first entry.
   * Redeliveries by the broker start at the third entry, because the broker uses the index {@code
   * reconsumeTimes + 2}.
   */
  private static final long[] BACK_OFF_MILLIS = {1_000, 2_000, 5_000};

  private static final Duration DISPATCH_TIMEOUT = Duration.ofSeconds(5);
  private static final String MESSAGE_TYPE = "message.type";
  private final List<BrokerController> brokers;
  private final BrokerController first;
  private final Optional<ProxyRouteWaiter> servedRoutes;

  Catalog(List<BrokerController> brokers, Optional<ProxyRouteWaiter> servedRoutes) {
    this.brokers = brokers;
    this.first = brokers.getFirst();
    this.servedRoutes = servedRoutes;
  }

  /** Creates a topic, or verifies that the existing one matches. */
  TopicSpec create(TopicSpec topic) throws RefusedException, InterruptedException {
    TopicConfig existing = first.getTopicConfigManager().selectTopicConfig(topic.name());
    if (existing == null) {
      put(topic);
    } else if (!topic.equals(describe(existing))) {
      throw new RefusedException(
          ExitStatus.USAGE,
          String.format(
              Locale.ROOT,
              "topic %s already exists with queues=%d type=%s; request the same values, change it"
                  + " with \"queues %s N\", or use another name",
              topic.name(),
              describe(existing).queues(),
              describe(existing).type(),
              topic.name()));
    }
    awaitProxy(topic);
    return topic;
  }

  OptionalInt queues(String topic) {
    TopicConfig existing = first.getTopicConfigManager().selectTopicConfig(topic);
    return existing == null ? OptionalInt.empty() : OptionalInt.of(existing.getWriteQueueNums());
  }

  /** Changes the number of queues of a topic that may be in use. */
  TopicSpec resize(String name, int queues) throws RefusedException, InterruptedException {
    TopicSpec topic = new TopicSpec(name, queues, describe(require(name)).type());
    put(topic);
    awaitProxy(topic);
    return topic;
  }

  private void awaitProxy(TopicSpec topic) throws RefusedException, InterruptedException {
    if (servedRoutes.isPresent()) {
      servedRoutes.get().await(topic);
    }
  }

  private void put(TopicSpec topic) {
    for (BrokerController broker : brokers) {
      TopicConfig config = new TopicConfig(topic.name(), topic.queues(), topic.queues());
      config.setAttributes(new HashMap<>());
      config.getAttributes().put("+" + MESSAGE_TYPE, topic.type().name());
      broker.getTopicConfigManager().updateTopicConfig(config);
      broker.registerIncrementBrokerData(config, broker.getTopicConfigManager().getDataVersion());
    }
  }

  private TopicConfig require(String name) throws RefusedException {
    TopicConfig config = first.getTopicConfigManager().selectTopicConfig(name);
    if (config == null) {
      throw new RefusedException(
          ExitStatus.USAGE,
          String.format(
              Locale.ROOT, "topic %s does not exist; create it with \"topic %s\"", name, name));
    }
    return config;
  }

  private static TopicSpec describe(TopicConfig config) {
    return new TopicSpec(
        config.getTopicName(),
        config.getWriteQueueNums(),
        TopicType.valueOf(
            config.getAttributes().getOrDefault(MESSAGE_TYPE, TopicType.NORMAL.name())));
  }

  /** Creates or updates a consumer group. */
  GroupSpec create(GroupSpec group) throws RefusedException, InterruptedException {
    SubscriptionGroupConfig config = new SubscriptionGroupConfig();
    config.setGroupName(group.name());
    config.setConsumeMessageOrderly(group.orderly());
    config.setRetryMaxTimes(group.retries());
    GroupRetryPolicy policy = new GroupRetryPolicy();
    policy.setType(GroupRetryPolicyType.CUSTOMIZED);
    policy.setCustomizedRetryPolicy(new CustomizedRetryPolicy(BACK_OFF_MILLIS));
    config.setGroupRetryPolicy(policy);
    for (BrokerController broker : brokers) {
      broker.getSubscriptionGroupManager().updateSubscriptionGroupConfig(config);
    }
    if (servedRoutes.isPresent()) {
      servedRoutes.get().await(group);
    }
    return group;
  }

  /**
   * Returns the number of unacknowledged messages, including those that consumers are processing.
   */
  long lag(String group, String topic) throws Exception {
    if (first.getSubscriptionGroupManager().getSubscriptionGroupTable().get(group) == null) {
      throw new RefusedException(
          ExitStatus.USAGE,
          String.format(
              Locale.ROOT, "group %s does not exist; create it with \"group %s\"", group, group));
    }
    int queues = require(topic).getReadQueueNums();
    long lag = 0;
    for (BrokerController broker : brokers) {
      awaitQueues(broker.getMessageStore());
      for (int queue = 0; queue < queues; queue++) {
        long sent = Math.max(0, broker.getMessageStore().getMaxOffsetInQueue(topic, queue));
        long acknowledged =
            Math.max(0, broker.getConsumerOffsetManager().queryOffset(group, topic, queue));
        lag += sent - acknowledged;
      }
    }
    return lag;
  }

  /** A broker confirms a send before another of its threads adds the message to its queue. */
  private static void awaitQueues(MessageStore store) throws InterruptedException {
    long confirmed = store.getMaxPhyOffset();
    long start = System.nanoTime();
    while (store.getMaxPhyOffset() - store.dispatchBehindBytes() < confirmed
        && System.nanoTime() - start < DISPATCH_TIMEOUT.toNanos()) {
      TimeUnit.MILLISECONDS.sleep(1);
    }
  }

  /**
   * Registers a different local port for the first broker with the NameServer, so that a
   * fault-injecting TCP proxy can sit between RocketMQ's proxies and the broker. The broker keeps
   * listening on its original port.
   */
  int announce(int port) {
    first.getNettyServerConfig().setListenPort(port);
    first.registerBrokerAll(true, false, true);
    return port;
  }
}
