package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.store.DeferredMessages;
import dev.lanekeeper.engine.internal.store.GroupKey;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides which messages may have crashed a worker: redelivered ones, and all messages for some
 * time after a worker has disappeared (ops/adr/0003). Thread-safe.
 */
public final class CrashDetection {
  private final LongSupplier nanoTime;
  private final BooleanSupplier mayHaveCrashed;

  /**
   * @param nanoTime a monotonic clock, in nanoseconds
   * @param mayHaveCrashed whether a worker disappeared recently without a clean stop
   */
  public CrashDetection(LongSupplier nanoTime, BooleanSupplier mayHaveCrashed) {
    this.nanoTime = nanoTime;
    this.mayHaveCrashed = mayHaveCrashed;
  }

  /**
   * Returns the envelope of a delivered message.
   *
   * @param hasLease whether the message's lease (invisible time) is still valid
   */
  public Envelope delivered(GroupKey key, RawMessage raw, BooleanSupplier hasLease) {
    return Envelope.of(key, raw, lease(hasLease, Duration.ZERO), isSuspect(raw));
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
    return Envelope.of(key, raw, lease, isTakenOver || isSuspect(raw));
  }

  private MessageLease lease(BooleanSupplier isValid, Duration age) {
    long start = nanoTime.getAsLong();
    return new MessageLease(isValid, () -> age.plusNanos(nanoTime.getAsLong() - start));
  }

  private boolean isSuspect(RawMessage raw) {
    return raw.deliveryAttempt() > 1 || mayHaveCrashed.getAsBoolean();
  }
}
