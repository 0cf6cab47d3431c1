package dev.lanekeeper.core.process;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides which messages may have crashed a worker: redelivered ones, and the first unfinished
 * shipment of each queue after a worker has disappeared (ops/adr/0003). Thread-safe.
 */
public final class CrashDetection {
  /** What a receiver knows about earlier deliveries of a message. */
  public enum Past {
    /** No other worker has received the message. */
    NONE,
    UNKNOWN,
    /**
     * The queue's previous owner may still be making the message's call, or have recorded its
     * failure.
     */
    MAY_BE_ATTEMPTED
  }

  private final LongSupplier nanoTime;
  private final Supplier<Set<String>> crashed;
  private final int receiveSize;

  /** How many new messages of each queue have been finished since the latest crash. */
  private final Map<String, Integer> cleared = new HashMap<>();

  private volatile Set<String> knownCrashes = Set.of();

  /**
   * @param nanoTime a monotonic clock, in nanoseconds
   * @param crashed returns the workers that have recently disappeared without a clean stop
   * @param receiveSize the most messages of one queue that a worker has in progress
   */
  public CrashDetection(LongSupplier nanoTime, Supplier<Set<String>> crashed, int receiveSize) {
    this.nanoTime = nanoTime;
    this.crashed = crashed;
    this.receiveSize = receiveSize;
  }

  /**
   * Returns the envelope of a delivered message.
   *
   * @param hasLease whether the message's lease (invisible time) is still valid
   */
  public Envelope delivered(GroupKey key, RawMessage raw, BooleanSupplier hasLease, Past past) {
    boolean isSuspect =
        switch (past) {
          case NONE -> false;
          case UNKNOWN -> isSuspect(raw);
          case MAY_BE_ATTEMPTED -> true;
        };
    return Envelope.of(key, raw, lease(hasLease, Duration.ZERO), isSuspect);
  }

  /**
   * Returns the envelope of a deferred message that was read from the database.
   *
   * @param isTakenOver whether this or another worker may already have attempted the message
   */
  Envelope deferred(GroupKey key, DeferredMessages.Row row, boolean isTakenOver) {
    MessageLease lease = lease(() -> true, row.message().age());
    lease.setCopy(row.copy());
    lease.markDeferred();
    RawMessage raw = row.message().raw();
    return Envelope.of(key, raw, lease, isTakenOver || raw.deliveryAttempt() > 1);
  }

  private MessageLease lease(BooleanSupplier isValid, Duration age) {
    long start = nanoTime.getAsLong();
    return new MessageLease(isValid, () -> age.plusNanos(nanoTime.getAsLong() - start));
  }

  private boolean isSuspect(RawMessage raw) {
    boolean isQuiet = crashed.get().isEmpty() && knownCrashes.isEmpty();
    return raw.deliveryAttempt() > 1 || (!isQuiet && isInFirstShipment(raw));
  }

  private synchronized boolean isInFirstShipment(RawMessage raw) {
    Set<String> current = crashed.get();
    if (!knownCrashes.containsAll(current)) {
      cleared.clear();
    }
    knownCrashes = current;
    return !current.isEmpty() && raw.queue().map(cleared::get).orElse(0) < receiveSize;
  }

  /**
   * Counts a delivered suspect. Duplicates do not count, because they can precede the unfinished
   * shipment.
   */
  public synchronized void ended(RawMessage suspect, Outcome outcome) {
    if (outcome.isDurable() && !(outcome instanceof Outcome.Duplicate)) {
      suspect.queue().ifPresent(queue -> cleared.merge(queue, 1, Integer::sum));
    }
  }
}
