package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.store.DeferredMessages;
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
   * Creates the {@link ProcessingState} that tracks the attempts on a delivered message. It notes
   * whether the message is suspected of a crash.
   *
   * @param hasLease whether the message's lease (invisible time) is still valid
   */
  public ProcessingState begin(RawMessage raw, BooleanSupplier hasLease) {
    long delivered = nanoTime.getAsLong();
    return new ProcessingState(
        isSuspect(raw), hasLease, () -> Duration.ofNanos(nanoTime.getAsLong() - delivered));
  }

  /**
   * Creates the {@link ProcessingState} that tracks the attempts on a deferred message that was
   * read from the database.
   *
   * @param isTakenOver whether this or another worker may already have attempted the message
   */
  public ProcessingState begin(DeferredMessages.Row row, boolean isTakenOver) {
    long read = nanoTime.getAsLong();
    Duration age = row.message().age();
    ProcessingState state =
        new ProcessingState(
            isTakenOver || isSuspect(row.message().raw()),
            () -> true,
            () -> age.plusNanos(nanoTime.getAsLong() - read));
    state.setDeferredCopy(row.copy());
    state.markDeferred();
    return state;
  }

  private boolean isSuspect(RawMessage raw) {
    return raw.deliveryAttempt() > 1 || mayHaveCrashed.getAsBoolean();
  }
}
