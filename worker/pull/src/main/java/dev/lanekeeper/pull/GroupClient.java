package dev.lanekeeper.pull;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.broker.ClassifiedException;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.receive.PullClient;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.FilterExpressionType;
import org.apache.rocketmq.client.consumer.AllocateMessageQueueStrategy;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.MessageSelector;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.client.impl.consumer.ConsumeMessageService;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPushConsumerImpl;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.ConsumerRunningInfo;
import org.apache.rocketmq.remoting.protocol.body.LockBatchRequestBody;
import org.apache.rocketmq.remoting.protocol.body.UnlockBatchRequestBody;
import org.apache.rocketmq.remoting.protocol.heartbeat.SubscriptionData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This worker's membership in its consumer group, and its requests to the brokers. Thread-safe.
 *
 * <p>A push consumer of the classic client keeps the connections, routes and heartbeats, but gets
 * no queue: it would read on without notice after a broker has lost messages (ops/adr/0015).
 */
// The client has no other access to its requests than deprecated methods.
@SuppressWarnings("deprecation")
final class GroupClient implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(GroupClient.class);

  /** A request to the broker at an address. */
  interface Request<T> {
    T send(MQClientAPIImpl api, String address)
        throws RemotingException, MQBrokerException, MQClientException, InterruptedException;
  }

  private final NameServers nameServers;
  private final String topic;
  private final String workerId;
  private final ResponseWatch responses;
  private final DefaultMQPushConsumer consumer;

  /**
   * Creates a client that is not connected.
   *
   * @param onChange is called when the group's members or the topic's queues may have changed
   */
  GroupClient(PullClient.Settings settings, LongSupplier nanoTime, Runnable onChange) {
    NameServers nameServers = settings.nameServers();
    String workerId = settings.self();
    this.workerId = workerId;
    this.nameServers = nameServers;
    this.topic = nameServers.qualify(settings.receiving().topic());
    this.responses =
        new ResponseWatch(
            new RequestSigner(nameServers), settings.client().getRequestTimeout(), nanoTime);
    this.consumer =
        new DefaultMQPushConsumer(
            nameServers.qualify(settings.receiving().consumerGroup()),
            responses,
            new NoQueues(onChange));
    ClassicClient.configure(consumer, nameServers, settings.client(), settings.receiving().topic());
    consumer.setInstanceName(consumer.getInstanceName() + ClientIds.suffix(workerId));
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    // If the client fails to decompress a body, it silently skips the rest of the response.
    consumer.setDecodeDecompressBody(false);
    consumer.setDecodeReadBody(true);
    consumer.setHeartbeatBrokerInterval((int) ResponseWatch.HEARTBEAT_INTERVAL.toMillis());
    // A tool can ask for the direct consumption of a message, which would overtake its
    // predecessors.
    consumer.registerMessageListener(
        (MessageListenerOrderly) (_, _) -> ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT);
  }

  private record NoQueues(Runnable onChange) implements AllocateMessageQueueStrategy {
    @Override
    public List<MessageQueue> allocate(
        String group, String ownId, List<MessageQueue> queues, List<String> members) {
      onChange.run();
      return List.of();
    }

    @Override
    public String getName() {
      return "AVG";
    }
  }

  /**
   * Connects, and joins the group.
   *
   * @param subscriptions all topics of the group, although this client receives only one. A broker
   *     replaces a group's subscriptions with those of each heartbeat
   */
  void start(Map<String, FilterExpression> subscriptions) {
    try {
      for (Map.Entry<String, FilterExpression> subscription : subscriptions.entrySet()) {
        subscribe(nameServers.qualify(subscription.getKey()), subscription.getValue());
      }
      ClassicClient.verifyServers(consumer, responses, nameServers.tls());
      consumer.start();
    } catch (MQClientException | IllegalStateException failure) {
      // The client throws the second kind if a request to a NameServer fails.
      close();
      String reason = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
      if (failure instanceof MQClientException refusal
          && refusal.getResponseCode() == ResponseCode.SUBSCRIPTION_PARSE_FAILED) {
        throw new ClassifiedException(
            ClientFailure.REFUSED,
            Phrase.format(
                "%s is not valid SQL92; the broker reports: %s", CoreSettings.SQL_FILTER, reason),
            failure);
      }
      throw new ClassifiedException(
          ClientFailure.UNREACHABLE, "the classic client cannot start: " + reason, failure);
    }
  }

  private void subscribe(String name, FilterExpression filter) throws MQClientException {
    if (filter.getFilterExpressionType() == FilterExpressionType.SQL92) {
      consumer.subscribe(name, MessageSelector.bySql(filter.getExpression()));
    } else {
      consumer.subscribe(name, filter.getExpression());
    }
  }

  /** Returns the id under which the brokers list this client. */
  String id() {
    return instance().getClientId();
  }

  /** Returns the name of the consumer group at the brokers. */
  String group() {
    return consumer.getConsumerGroup();
  }

  long timeoutMillis() {
    return consumer.getMqClientApiTimeout();
  }

  SubscriptionData subscription() {
    return requireNonNull(
        consumer.getDefaultMQPushConsumerImpl().getSubscriptionInner().get(topic));
  }

  /** Returns the topic's readable queues, in the order in which all consumers divide them. */
  List<MessageQueue> queues() {
    return queuesOf(topic);
  }

  /**
   * Returns the queues of the group's retry topic, which the classic client subscribes by itself.
   */
  List<MessageQueue> retryQueues() {
    return queuesOf("%RETRY%" + group());
  }

  private List<MessageQueue> queuesOf(String name) {
    return consumer
        .getDefaultMQPushConsumerImpl()
        .getRebalanceImpl()
        .getTopicSubscribeInfoTable()
        .getOrDefault(name, Set.of())
        .stream()
        .sorted()
        .toList();
  }

  /**
   * Returns the sorted client ids of the group. A client that has reconnected can be listed twice.
   */
  List<String> members() throws IOException, InterruptedException {
    return askAnyBroker(
            (api, address) -> api.getConsumerIdListByGroup(address, group(), timeoutMillis()))
        .stream()
        .sorted()
        .toList();
  }

  /** Asks another member, through a broker, how and what it consumes. */
  ConsumerRunningInfo describe(String member) throws IOException, InterruptedException {
    return askAnyBroker((api, address) ->
        api.getConsumerRunningInfo(address, group(), member, false, timeoutMillis()));
  }

  /** Takes or renews the locks on queues of one broker, and returns those that this client has. */
  Set<MessageQueue> lock(String broker, Set<MessageQueue> queues)
      throws IOException, InterruptedException {
    LockBatchRequestBody request = new LockBatchRequestBody();
    request.setConsumerGroup(group());
    request.setClientId(ClientIds.lockOwner(workerId));
    request.setMqSet(queues);
    return ask(broker, (api, address) -> api.lockBatchMQ(address, request, timeoutMillis()));
  }

  /** Releases those of the queues of one broker that the worker with this id has locked. */
  void unlock(String broker, Set<MessageQueue> queues, String owner)
      throws IOException, InterruptedException {
    UnlockBatchRequestBody request = new UnlockBatchRequestBody();
    request.setConsumerGroup(group());
    request.setClientId(ClientIds.lockOwner(owner));
    request.setMqSet(queues);
    ask(
        broker,
        (api, address) -> {
          api.unlockBatchMQ(address, request, timeoutMillis(), false);
          return true;
        });
  }

  /** Asks the brokers in the same order in every worker, so that all get the same answer. */
  private <T> T askAnyBroker(Request<T> request) throws IOException, InterruptedException {
    IOException failure = new IOException("topic " + topic + " has no broker");
    for (String broker : queues().stream().map(MessageQueue::getBrokerName).distinct().toList()) {
      try {
        return ask(broker, request);
      } catch (IOException unavailable) {
        failure = unavailable;
      }
    }
    throw failure;
  }

  /**
   * Sends a request to a master. A replica that is behind would look as if it had lost messages.
   */
  <T> T ask(String broker, Request<T> request) throws IOException, InterruptedException {
    String address = instance().findBrokerAddressInPublish(broker);
    if (address == null) {
      throw new IOException("broker " + broker + " has no master");
    }
    try {
      return request.send(instance().getMQClientAPIImpl(), address);
    } catch (RemotingException | MQBrokerException | MQClientException | RuntimeException failure) {
      throw new IOException(
          String.valueOf(failure.getMessage()).lines().findFirst().orElse(""), failure);
    }
  }

  MQClientInstance instance() {
    return consumer.getDefaultMQPushConsumerImpl().getmQClientFactory();
  }

  /** Returns the current problem with the brokers, if there is one. */
  Optional<String> problem() {
    return responses.problem();
  }

  /** Leaves the group, and disconnects. */
  @Override
  public void close() {
    consumer.shutdown();
    stopPopService(consumer.getDefaultMQPushConsumerImpl());
  }

  /**
   * Ends a thread that the client starts for pop mode and never stops, which keeps the JVM alive.
   */
  private static void stopPopService(DefaultMQPushConsumerImpl client) {
    try {
      Field field = DefaultMQPushConsumerImpl.class.getDeclaredField("consumeMessagePopService");
      field.setAccessible(true);
      if (field.get(client) instanceof ConsumeMessageService service) {
        service.shutdown(0);
      }
    } catch (ReflectiveOperationException otherVersion) {
      log.debug("the classic client has no pop service to stop", otherVersion);
    }
  }
}
