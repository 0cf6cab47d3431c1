package dev.lanekeeper.pull;

import dev.lanekeeper.common.broker.ClassifiedException;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.receive.PullDispatcher;
import dev.lanekeeper.engine.internal.receive.Receiver;
import dev.lanekeeper.engine.internal.store.QueueKey;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.FilterExpressionType;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.MessageSelector;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyContext;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.consumer.ConsumeMessageService;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPushConsumerImpl;
import org.apache.rocketmq.client.impl.consumer.ProcessQueue;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One ordered push consumer of the classic client, whose listener passes each batch to the {@link
 * PullDispatcher}. The client rebalances, locks the queues, reads ahead and stores the offsets. It
 * can be started and closed once. Thread-safe.
 */
// The client has no other access to its queue locks and offsets than deprecated methods.
@SuppressWarnings("deprecation")
final class OrderedConsumer implements MessageListenerOrderly, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(OrderedConsumer.class);

  private static final int DEFAULT_BATCH = 256;

  /**
   * The messages of a queue that the client reads ahead. It pauses for 50 ms when its cache is
   * full, so the cache must last for that time.
   */
  private static final int CACHED_MESSAGES = 2048;

  /** The client's limit. */
  private static final int MAX_THREADS = 1000;

  private static final Duration OFFSET_INTERVAL = Duration.ofSeconds(1);
  private static final Duration REDELIVERY_DELAY = Duration.ofMillis(250);

  private final Receiver.Parts parts;
  private final PullDispatcher dispatcher;
  private final ResponseWatch responses;
  private final DefaultMQPushConsumer consumer;
  private final NameServers nameServers;
  private final Set<Thread> listenerThreads = new HashSet<>();
  private boolean closing;
  private volatile boolean abandoned;
  private volatile Optional<List<MessageQueue>> allocated = Optional.empty();

  OrderedConsumer(NameServers nameServers, Receiver.Parts parts, PullDispatcher dispatcher) {
    this.parts = parts;
    this.dispatcher = dispatcher;
    this.nameServers = nameServers;
    String topic = parts.settings().topic();
    this.responses =
        new ResponseWatch(
            new RequestSigner(nameServers), parts.client().getRequestTimeout(), parts.nanoTime());
    this.consumer =
        new DefaultMQPushConsumer(
            nameServers.qualify(parts.settings().consumerGroup()),
            responses,
            new QueueAllocation(
                topic, nameServers.qualify(topic), this::isLocked, this::allocated));
    ClassicClient.configure(consumer, nameServers, parts.client(), topic);
    configureDelivery();
    configureBatches();
  }

  private void configureDelivery() {
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    // After this many deliveries, the client would move a message to the dead-letter queue.
    consumer.setMaxReconsumeTimes(Integer.MAX_VALUE);
    // If the client fails to decompress a body, it silently skips the rest of the response.
    consumer.setDecodeDecompressBody(false);
    consumer.setDecodeReadBody(true);
    // Otherwise the broker would filter by the subscription of any consumer in the group.
    consumer.setPostSubscriptionWhenPull(true);
    consumer.setSuspendCurrentQueueTimeMillis(REDELIVERY_DELAY.toMillis());
    consumer.setPersistConsumerOffsetInterval((int) OFFSET_INTERVAL.toMillis());
    consumer.setHeartbeatBrokerInterval((int) ResponseWatch.HEARTBEAT_INTERVAL.toMillis());
  }

  private void configureBatches() {
    int batch = parts.settings().batch().orElse(DEFAULT_BATCH);
    consumer.setConsumeMessageBatchMaxSize(batch);
    consumer.setPullBatchSize(DEFAULT_BATCH); // By default, a broker sends at most 32.
    consumer.setPullThresholdForQueue(Math.max(CACHED_MESSAGES, 4 * batch));
    // The client divides the topic's limit among its queues when it rebalances. The unit is MiB.
    consumer.setPullThresholdSizeForQueue(1);
    consumer.setPullThresholdSizeForTopic(
        (int) Math.max(1, Math.min(1024, parts.maxBytes() >> 20)));
    consumer.setConsumeThreadMin(1);
    consumer.setConsumeThreadMax(MAX_THREADS);
  }

  /**
   * Connects, and begins to receive in the background.
   *
   * @param subscriptions all topics of the group, although this client receives only one. A broker
   *     replaces a group's subscriptions with those of each heartbeat
   */
  void start(Map<String, FilterExpression> subscriptions) {
    try {
      for (Map.Entry<String, FilterExpression> subscription : subscriptions.entrySet()) {
        subscribe(nameServers.qualify(subscription.getKey()), subscription.getValue());
      }
      consumer.registerMessageListener(this);
      consumer.start();
    } catch (MQClientException | IllegalStateException failure) {
      // The client throws the second kind if a request to a NameServer fails.
      close();
      throw new ClassifiedException(
          ClientFailure.UNREACHABLE,
          "the classic client cannot start: "
              + String.valueOf(failure.getMessage()).lines().findFirst().orElse(""),
          failure);
    }
  }

  private void subscribe(String topic, FilterExpression filter) throws MQClientException {
    if (filter.getFilterExpressionType() == FilterExpressionType.SQL92) {
      consumer.subscribe(topic, MessageSelector.bySql(filter.getExpression()));
    } else {
      consumer.subscribe(topic, filter.getExpression());
    }
  }

  private void allocated(List<MessageQueue> queues, int otherConsumers) {
    dispatcher.otherConsumers(otherConsumers);
    // Each queue gets a thread, so that a blocked queue blocks no other.
    consumer.updateCorePoolSize(Math.min(queues.size() + queues().size(), MAX_THREADS - 1));
    allocated = Optional.of(List.copyOf(queues));
  }

  @Override
  public ConsumeOrderlyStatus consumeMessage(
      List<MessageExt> messages, ConsumeOrderlyContext context) {
    ProcessQueue state = queues().get(context.getMessageQueue());
    // A message without a broker name was not pulled: a tool has asked for its direct consumption.
    // It would overtake its predecessors, and move the offset past them.
    if (state == null || messages.get(0).getBrokerName() == null || !enter()) {
      return ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
    }
    try {
      if (dispatch(new PulledQueue(context.getMessageQueue(), state), messages)) {
        return ConsumeOrderlyStatus.SUCCESS;
      }
    } catch (InterruptedException stopped) {
      log.debug("stopped waiting for the messages of {}", context.getMessageQueue());
    } catch (Throwable failure) {
      // The client would swallow the failure, and deliver the batch again forever.
      parts.onFatal().accept(failure);
    } finally {
      leave();
    }
    return ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
  }

  /**
   * Dispatches a batch in parts, so that its decompressed bodies fit into the queue's share of
   * memory.
   */
  private boolean dispatch(PulledQueue queue, List<MessageExt> messages)
      throws InterruptedException {
    long maxBytes = parts.maxBytes() / Math.max(1, queues().size());
    for (Iterator<MessageExt> rest = messages.iterator(); rest.hasNext(); ) {
      List<RawMessage> part = new ArrayList<>();
      for (long bytes = 0; rest.hasNext() && bytes <= maxBytes; ) {
        RawMessage raw = PulledMessages.raw(parts.settings().topic(), rest.next());
        bytes += raw.body().length;
        part.add(raw);
      }
      if (!queue.isLocked() || !dispatcher.dispatch(queue, part)) {
        return false;
      }
    }
    return true;
  }

  /** One period in which the client has a queue. A queue that returns has a new state. */
  private final class PulledQueue implements PullDispatcher.LockedQueue {

    private final MessageQueue queue;
    private final ProcessQueue state;

    PulledQueue(MessageQueue queue, ProcessQueue state) {
      this.queue = queue;
      this.state = state;
    }

    @Override
    public QueueKey key() {
      return new QueueKey(queue.getBrokerName(), queue.getQueueId());
    }

    @Override
    public boolean isLocked() {
      return !abandoned && holdsLock(state);
    }

    /**
     * The client itself advances only after a complete batch, and not if it is giving up the queue.
     */
    @Override
    public void advanceTo(long offset) {
      if (state.equals(queues().get(queue))) {
        consumer.getOffsetStore().updateOffset(queue, offset, true);
      }
    }
  }

  private Map<MessageQueue, ProcessQueue> queues() {
    return consumer.getDefaultMQPushConsumerImpl().getRebalanceImpl().getProcessQueueTable();
  }

  private boolean isLocked(MessageQueue queue) {
    ProcessQueue state = queues().get(queue);
    return state != null && holdsLock(state);
  }

  private static boolean holdsLock(ProcessQueue state) {
    return !state.isDropped() && state.isLocked() && !state.isLockExpired();
  }

  /** Returns whether the client has locked all its queues, and has no unfinished message. */
  boolean isCaughtUp() {
    return allocated.filter(queues -> queues.stream().allMatch(this::isLocked)).isPresent()
        && queues().values().stream().allMatch(state -> state.getMsgCount().get() == 0);
  }

  /** Returns the current problem with the brokers, if there is one. */
  Optional<String> problem() {
    return responses.problem();
  }

  private synchronized boolean enter() {
    return !closing && listenerThreads.add(Thread.currentThread());
  }

  private synchronized void leave() {
    listenerThreads.remove(Thread.currentThread());
    Thread.interrupted(); // The client cannot update its cache in an interrupted thread.
    notifyAll();
  }

  /** Stops waiting for unfinished messages, and returns whether there were any. */
  synchronized boolean abandon() {
    abandoned = true;
    listenerThreads.forEach(Thread::interrupt);
    return !listenerThreads.isEmpty();
  }

  /** Waits for the current batches, stores the offsets, releases the queues and disconnects. */
  @Override
  public void close() {
    awaitListeners();
    DefaultMQPushConsumerImpl client = consumer.getDefaultMQPushConsumerImpl();
    // The client would store them only after it has released the queues.
    client.persistConsumerOffset();
    consumer.shutdown();
    stopPopService(client);
  }

  private synchronized void awaitListeners() {
    closing = true;
    try {
      while (!listenerThreads.isEmpty()) {
        wait();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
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
