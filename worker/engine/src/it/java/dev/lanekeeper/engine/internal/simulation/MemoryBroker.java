package dev.lanekeeper.engine.internal.simulation;

import apache.rocketmq.v2.Encoding;
import apache.rocketmq.v2.Message;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.SystemProperties;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.core.admin.QueueState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.message.MessageId;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageIdCodec;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.shaded.com.google.protobuf.ByteString;
import org.apache.rocketmq.shaded.com.google.protobuf.util.Timestamps;

/**
 * One topic and one ordered consumer group, with the queue locks, leases, offsets, delivery counts
 * and dead letters of ops/rocketmq.md. {@link BrokerContract} holds it to the real broker.
 * Thread-safe.
 */
final class MemoryBroker {
  static final String TOPIC = "simulated";

  /** The tag that a filtering consumer group does not subscribe to. */
  static final String UNWANTED = "unwanted";

  private final List<OrderedQueue> queues;
  private final int retries;
  private final LongSupplier nanoTime;
  private final List<String> deadLetters = new ArrayList<>();
  private final Set<String> acknowledged = new HashSet<>();
  private long lastLock;

  private static final class Entry {
    final MessageId id = MessageIdCodec.getInstance().nextMessageId();
    final int offset;
    final String group;
    final String key;
    final String tag;
    final String body;
    final Instant sentAt;
    final Instant storedAt;
    int deliveries;
    int crashes;
    long visibleAt;
    boolean isAcknowledged;

    Entry(
        int offset,
        String group,
        String key,
        String tag,
        String body,
        Instant sentAt,
        Instant storedAt) {
      this.body = body;
      this.offset = offset;
      this.group = group;
      this.key = key;
      this.tag = tag;
      this.sentAt = sentAt;
      this.storedAt = storedAt;
    }
  }

  MemoryBroker(int queues, int retries, LongSupplier nanoTime) {
    this.retries = retries;
    this.nanoTime = nanoTime;
    this.queues = IntStream.range(0, queues).mapToObj(id -> new OrderedQueue(id)).toList();
  }

  int queues() {
    return queues.size();
  }

  int maxDeliveries() {
    return retries + 1;
  }

  synchronized void send(String group, String key, String tag, String body, Instant sentAt) {
    List<Entry> log = queues.get(Math.floorMod(group.hashCode(), queues.size())).log;
    log.add(new Entry(log.size(), group, key, tag, body, sentAt, SteppedTime.timeOfDay(nanoTime)));
  }

  /** Returns what a worker reads with a NameServer. */
  synchronized List<QueueState> backlog() {
    return queues.stream().map(OrderedQueue::state).toList();
  }

  /** Takes messages from the queues that no other attempt has locked, and locks them. */
  synchronized List<Message> receive(int max, Duration invisibleTime, Optional<String> attemptId) {
    List<Message> shipment = new ArrayList<>();
    long first = lastLock;
    for (int i = 0; i < queues.size() && shipment.size() < max; i++) {
      shipment.addAll(
          queues
              .get(Math.floorMod(first + i, queues.size()))
              .receive(max - shipment.size(), invisibleTime, attemptId));
    }
    return shipment;
  }

  /** Returns false if the lease is over. */
  synchronized boolean acknowledge(MessageView message) {
    Optional<Entry> entry = leased(message);
    entry.ifPresent(it -> {
      acknowledged.add(it.key);
      queueOf(message).acknowledge(it);
    });
    return entry.isPresent();
  }

  /** Returns false if the lease is over. */
  synchronized boolean changeInvisibleTime(MessageView message, Duration time) {
    Optional<Entry> entry = leased(message);
    entry.ifPresent(it -> it.visibleAt = nanoTime.getAsLong() + time.toNanos());
    return entry.isPresent();
  }

  private OrderedQueue queueOf(MessageView message) {
    return queues.get(ReceiptHandle.of(message).orElseThrow().queueId());
  }

  private Optional<Entry> leased(MessageView message) {
    OrderedQueue queue = queueOf(message);
    return queue.inFlight.stream()
        .filter(entry ->
            entry.visibleAt > nanoTime.getAsLong()
                && queue.handle(entry).equals(((MessageViewImpl) message).getReceiptHandle()))
        .findFirst();
  }

  synchronized List<String> deadLetters() {
    return List.copyOf(deadLetters);
  }

  /** Returns the keys that were acknowledged since the last call. */
  synchronized Set<String> takeAcknowledged() {
    Set<String> keys = new HashSet<>(acknowledged);
    acknowledged.clear();
    return keys;
  }

  /** Notes a fault that can end the lease of a message, and so costs it a delivery. */
  synchronized void countCrash(MessageView message) {
    leased(message).ifPresent(entry -> entry.crashes++);
  }

  /** Returns the most deliveries that a message has used, apart from crashes. */
  synchronized int mostDeliveries() {
    return queues.stream()
        .flatMap(queue -> queue.log.stream())
        .mapToInt(entry -> entry.deliveries - entry.crashes)
        .max()
        .orElse(0);
  }

  private final class OrderedQueue {
    final int id;
    final List<Entry> log = new ArrayList<>();
    List<Entry> inFlight = List.of();
    int offset;
    long lock;
    Optional<String> lastAttemptId = Optional.empty();

    OrderedQueue(int id) {
      this.id = id;
    }

    List<Message> receive(int max, Duration invisibleTime, Optional<String> attemptId) {
      long now = nanoTime.getAsLong();
      boolean isRepeat = attemptId.isPresent() && attemptId.equals(lastAttemptId);
      boolean isLocked =
          inFlight.stream().anyMatch(entry -> !entry.isAcknowledged && entry.visibleAt > now);
      if (offset == log.size() || (isLocked && !isRepeat)) {
        return List.of();
      }
      lock = ++lastLock;
      lastAttemptId = attemptId;
      inFlight =
          log.subList(offset, log.size()).stream()
              .filter(entry -> !entry.tag.equals(UNWANTED))
              .limit(max)
              .toList();
      for (Entry entry : inFlight) {
        entry.isAcknowledged = false;
        entry.visibleAt = now + invisibleTime.toNanos();
        entry.deliveries = isRepeat ? Math.max(1, entry.deliveries) : entry.deliveries + 1;
      }
      List<Message> shipment = new ArrayList<>();
      for (Entry entry : inFlight) {
        if (entry.deliveries > retries + 1) {
          deadLetters.add(entry.key);
          acknowledge(entry);
        } else {
          shipment.add(message(entry));
        }
      }
      return List.copyOf(shipment);
    }

    QueueState state() {
      List<Entry> waiting = log.subList(offset, log.size());
      Duration waited =
          waiting.stream()
              .filter(entry -> !entry.tag.equals(UNWANTED))
              .findFirst()
              .map(entry -> Duration.between(entry.storedAt, SteppedTime.timeOfDay(nanoTime)))
              .orElse(Duration.ZERO);
      return new QueueState(
          "broker-a",
          id,
          log.size(),
          offset,
          waiting.stream().findFirst().map(entry -> entry.sentAt),
          Optional.of(waited));
    }

    void acknowledge(Entry entry) {
      entry.isAcknowledged = true;
      inFlight.stream().takeWhile(it -> it.isAcknowledged).forEach(it -> offset = it.offset + 1);
    }

    String handle(Entry entry) {
      return "0 %d 0 999 0 broker-a %d %d".formatted(lock, id, entry.offset);
    }

    private Message message(Entry entry) {
      return Message.newBuilder()
          .setTopic(Resource.newBuilder().setName(TOPIC))
          .setBody(ByteString.copyFromUtf8(entry.body))
          .setSystemProperties(
              SystemProperties.newBuilder()
                  .setMessageId(entry.id.toString())
                  .setTag(entry.tag)
                  .setMessageGroup(entry.group)
                  .addKeys(entry.key)
                  .setBodyEncoding(Encoding.IDENTITY)
                  .setBornTimestamp(Timestamps.fromMillis(entry.sentAt.toEpochMilli()))
                  .setStoreTimestamp(Timestamps.fromMillis(entry.storedAt.toEpochMilli()))
                  .setDeliveryAttempt(entry.deliveries)
                  .setReceiptHandle(handle(entry))
                  .setQueueOffset(entry.offset))
          .build();
    }
  }
}
