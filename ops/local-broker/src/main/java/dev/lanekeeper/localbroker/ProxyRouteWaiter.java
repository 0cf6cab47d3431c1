package dev.lanekeeper.localbroker;

import com.google.common.net.HostAndPort;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.apache.rocketmq.proxy.common.Address;
import org.apache.rocketmq.proxy.common.ProxyContext;
import org.apache.rocketmq.proxy.processor.MessagingProcessor;
import org.apache.rocketmq.remoting.protocol.route.QueueData;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;

/**
 * Waits until the proxy serves a topic or consumer group. The proxy's caches lag behind the broker
 * by their refresh interval.
 */
final class ProxyRouteWaiter {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private final MessagingProcessor proxy;
  private final Ports ports;

  ProxyRouteWaiter(MessagingProcessor proxy, Ports ports) {
    this.proxy = proxy;
    this.ports = ports;
  }

  void await(TopicSpec topic) throws RefusedException, InterruptedException {
    await("topic " + topic.name(), () -> serves(topic));
  }

  void await(GroupSpec group) throws RefusedException, InterruptedException {
    await("group " + group.name(), () -> serves(group));
  }

  private boolean serves(TopicSpec topic) throws Exception {
    ProxyContext context = context();
    List<QueueData> queues =
        proxy
            .getTopicRouteDataForProxy(
                context,
                List.of(new Address(HostAndPort.fromString(ports.endpoints()))),
                topic.name())
            .getQueueDatas();
    return queues.size() == ports.brokers().size()
        && queues.stream()
            .allMatch(broker ->
                broker.getReadQueueNums() == topic.queues()
                    && broker.getWriteQueueNums() == topic.queues())
        && proxy
            .getMetadataService()
            .getTopicMessageType(context, topic.name())
            .getValue()
            .equals(topic.type().name());
  }

  private boolean serves(GroupSpec group) {
    SubscriptionGroupConfig config = proxy.getSubscriptionGroupConfig(context(), group.name());
    return config != null
        && config.isConsumeMessageOrderly() == group.orderly()
        && config.getRetryMaxTimes() == group.retries();
  }

  private static ProxyContext context() {
    return ProxyContext.createForInner(ProxyRouteWaiter.class);
  }

  private static void await(String resourceName, Poll.Condition served)
      throws RefusedException, InterruptedException {
    if (!Poll.until(TIMEOUT, served)) {
      throw new RefusedException(
          ExitStatus.UNAVAILABLE,
          String.format(
              Locale.ROOT,
              "%s is created, but the proxy does not serve it after %d s: see the logs in the data folder",
              resourceName,
              TIMEOUT.toSeconds()));
    }
  }
}
