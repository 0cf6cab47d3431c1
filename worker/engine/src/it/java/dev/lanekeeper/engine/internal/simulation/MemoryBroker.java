package dev.lanekeeper.engine.internal.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.broker.ReceiptHandle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.message.MessageId;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageIdCodec;
import org.apache.rocketmq.client.java.message.MessageViewImpl;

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
    final Instant sentAt;
    int deliveries;
    long visibleAt;
    boolean isAcknowledged;

    Entry(int offset, String group, String key, String tag, Instant sentAt) {
      this.offset = offset;
      this.group = group;
      this.key = key;
      this.tag = tag;
      this.sentAt = sentAt;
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

  synchronized void send(String group, String key, String tag, Instant sentAt) {
    List<Entry> log = queues.get(Math.floorMod(group.hashCode(), queues.size())).log;
    log.add(new Entry(log.size(), group, key, tag, sentAt));
  }

  /** Takes messages from the queues that are not locked, and locks them. */
  synchronized List<MessageView> receive(int max, Duration invisibleTime) {
    List<MessageView> batch = new ArrayList<>();
    long first = lastLock;
    for (int i = 0; i < queues.size() && batch.size() < max; i++) {
      batch.addAll(
          queues
              .get(Math.floorMod(first + i, queues.size()))
              .receive(max - batch.size(), invisibleTime));
    }
    return batch;
  }

  /** Returns false if the lease is over. */
  synchronized boolean acknowledge(MessageView message) {
    Optional<Entry> entry = leased(message);
    entry.ifPresent(
        it -> {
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
        .filter(
            entry ->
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

  synchronized int mostDeliveries() {
    return queues.stream()
        .flatMap(queue -> queue.log.stream())
        .mapToInt(entry -> entry.deliveries)
        .max()
        .orElse(0);
  }

  private final class OrderedQueue {
    final int id;
    final List<Entry> log = new ArrayList<>();
    List<Entry> inFlight = List.of();
    int offset;
    long lock;

    OrderedQueue(int id) {
      this.id = id;
    }

    List<MessageView> receive(int max, Duration invisibleTime) {
      long now = nanoTime.getAsLong();
      if (offset == log.size()
          || inFlight.stream().anyMatch(entry -> !entry.isAcknowledged && entry.visibleAt > now)) {
        return List.of();
      }
      lock = ++lastLock;
      inFlight =
          log.subList(offset, log.size()).stream()
              .filter(entry -> !entry.tag.equals(UNWANTED))
              .limit(max)
              .toList();
      for (Entry entry : inFlight) {
        entry.isAcknowledged = false;
        entry.visibleAt = now + invisibleTime.toNanos();
        entry.deliveries++;
      }
      List<MessageView> batch = new ArrayList<>();
      for (Entry entry : inFlight) {
        if (entry.deliveries > retries + 1) {
          deadLetters.add(entry.key);
          acknowledge(entry);
        } else {
          batch.add(view(entry));
        }
      }
      return batch;
    }

    void acknowledge(Entry entry) {
      entry.isAcknowledged = true;
      inFlight.stream().takeWhile(it -> it.isAcknowledged).forEach(it -> offset = it.offset + 1);
    }

    String handle(Entry entry) {
      return "0 %d 0 999 0 broker-a %d %d".formatted(lock, id, entry.offset);
    }

    private MessageView view(Entry entry) {
      return new MessageViewImpl(
          entry.id,
          TOPIC,
          "{}".getBytes(UTF_8),
          entry.tag,
          entry.group,
          null,
          null,
          null,
          List.of(entry.key),
          Map.of(),
          "host",
          entry.sentAt.toEpochMilli(),
          entry.deliveries,
          null,
          handle(entry),
          entry.offset,
          false,
          null);
    }
  }
}
