package dev.lanekeeper.core.receive.order;

import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.QueuePositions;
import dev.lanekeeper.core.store.queue.QueuePositions.Position;
import dev.lanekeeper.core.store.queue.UnorderedMessages;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Entry;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores unordered deliveries (messages that the broker delivered without its ordering guarantee),
 * and keeps ordered ones from overtaking them. {@link UnorderedReplay} applies the stored messages.
 *
 * <p>An ordered shipment whose offsets directly follow this worker's previous shipment needs no
 * database access. After a jump in the offsets, one query checks whether the skipped messages were
 * delivered unordered. Thread-safe.
 */
public final class QueueOrder {
  private static final Logger log = LoggerFactory.getLogger(QueueOrder.class);

  /**
   * Above this number of stored messages, receive calls wait, so that the backlog stays in the
   * broker.
   */
  static final int MAX_STORED = 256;

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /** Rows are locked in this order, which prevents deadlocks between workers. */
  private static final Comparator<QueueKey> LOCK_ORDER =
      Comparator.comparing(QueueKey::broker).thenComparingInt(QueueKey::id);

  private final SqlDatabase database;
  private final QueuePositions positions;
  private final UnorderedMessages messages;
  private final OrderListener listener;
  private final ShipmentProgress settled = new ShipmentProgress();
  private final Map<QueueKey, Long> published = new ConcurrentHashMap<>();
  private final AtomicInteger unstoredShipments = new AtomicInteger();
  private final AtomicInteger storedCount = new AtomicInteger();

  public QueueOrder(
      SqlDatabase database, String consumerGroup, String topic, OrderListener listener) {
    this.database = database;
    this.positions = new QueuePositions(consumerGroup, topic);
    this.messages = new UnorderedMessages(consumerGroup, topic);
    this.listener = listener;
  }

  /**
   * Admits the messages of an ordered shipment, unless they could overtake unordered deliveries.
   *
   * @return the queues whose messages must be delivered again later; the others may be processed
   */
  public Set<QueueKey> admit(List<ReceiptHandle> shipment) {
    Map<QueueKey, List<Long>> offsets =
        shipment.stream()
            .collect(
                Collectors.groupingBy(
                    QueueKey::of,
                    Collectors.mapping(ReceiptHandle::queueOffset, Collectors.toList())));
    Set<QueueKey> postponed = new HashSet<>(offsets.keySet());
    if (storedCount() == 0) {
      offsets.forEach((queue, delivered) -> {
        if (delivered.getFirst() <= settled.nextOffset(queue)) {
          postponed.remove(queue);
        }
      });
    }
    if (!postponed.isEmpty() && !hasUnstoredMessages()) {
      try {
        List<Position> recorded = database.reading().withHandle(positions::read);
        offsets.forEach((queue, delivered) -> {
          if (isNext(queue, delivered.getFirst(), recorded)) {
            postponed.remove(queue);
          }
        });
      } catch (JdbiException failure) {
        log.debug("cannot read the queue positions; the messages return to the broker", failure);
      }
    }
    offsets.keySet().removeAll(postponed);
    offsets.forEach(settled::delivered);
    return postponed;
  }

  private boolean isNext(QueueKey queue, long offset, List<Position> recorded) {
    long nextOffset = settled.nextOffset(queue);
    for (Position position : recorded) {
      if (position.queue().equals(queue)) {
        if (position.firstStored().orElse(offset) < offset) {
          return false;
        }
        nextOffset = Math.max(nextOffset, position.nextOffset());
      }
    }
    // If the shipment skips offsets, another worker has normally processed them. After a recent
    // unordered delivery, that worker may instead be about to store the skipped messages, so this
    // shipment must wait.
    return offset <= nextOffset || recorded.stream().noneMatch(Position::recentlyUnordered);
  }

  /** Records that the result of an admitted message is committed. */
  public void settled(ReceiptHandle message) {
    settled.settled(QueueKey.of(message), message.queueOffset());
  }

  /** Stores an unordered shipment. Retries until the database accepts it. */
  public void store(List<Entry> shipment) throws InterruptedException {
    unstoredShipments.incrementAndGet();
    listener.deliveredUnordered(shipment);
    while (!tryStore(shipment)) {
      TimeUnit.MILLISECONDS.sleep(RETRY_INTERVAL.toMillis());
    }
    storedCount.addAndGet(shipment.size());
    unstoredShipments.decrementAndGet();
  }

  private boolean tryStore(List<Entry> shipment) {
    List<QueueKey> queues =
        shipment.stream().map(Entry::queue).distinct().sorted(LOCK_ORDER).toList();
    try {
      // Mark the queues as unordered in a separate, short transaction, so that other workers see
      // the mark as early as possible.
      database
          .jdbi()
          .useTransaction(handle -> {
            for (QueueKey queue : queues) {

              positions.markUnordered(handle, queue);
            }
          });
      database
          .jdbi()
          .useTransaction(handle -> shipment.forEach(entry -> messages.add(handle, entry)));
      return true;
    } catch (RuntimeException failure) {
      listener.storeFailed(shipment, failure);
      return false;
    }
  }

  /** Waits while too many messages are stored, unless the wait is cancelled. */
  public synchronized void awaitCapacity(BooleanSupplier cancelled) throws InterruptedException {
    while (storedCount() > MAX_STORED && !cancelled.getAsBoolean()) {
      wait(RETRY_INTERVAL.toMillis());
    }
  }

  /** Returns how many unordered deliveries wait in the database. The count may be outdated. */
  public int storedCount() {
    return storedCount.get();
  }

  /** Returns whether an unordered delivery exists only in the memory of this process. */
  public boolean hasUnstoredMessages() {
    return unstoredShipments.get() > 0;
  }

  /**
   * Writes the position (the next expected offset) of each queue that this worker has advanced
   * since the last call.
   */
  public void publish() {
    Map<QueueKey, Long> changed = new TreeMap<>(LOCK_ORDER);
    settled.queues().forEach(queue -> changed.put(queue, settled.nextOffset(queue)));
    published.forEach(changed::remove);
    if (!changed.isEmpty()) {
      database
          .jdbi()
          .useTransaction(handle ->
              changed.forEach((queue, nextOffset) -> positions.advance(handle, queue, nextOffset)));
      published.putAll(changed);
    }
  }

  /**
   * Reads the queue positions that the workers have written, and updates the count of stored
   * messages.
   */
  List<Position> refresh() {
    int before = storedCount();
    List<Position> recorded = database.reading().withHandle(positions::read);
    // Add the difference instead of overwriting the counter, so that increments for shipments
    // stored during the query are not lost.
    storedCount.addAndGet(recorded.stream().mapToInt(Position::storedCount).sum() - before);
    synchronized (this) {
      notifyAll();
    }
    return recorded;
  }

  QueuePositions positions() {
    return positions;
  }

  UnorderedMessages messages() {
    return messages;
  }
}
