package dev.lanekeeper.engine.internal.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.engine.internal.store.Leases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Deletes rows whose retention period has passed according to the database's clock, one small batch
 * per transaction. Never deletes unfinished or held messages, or dead letters that no operator has
 * discarded. A group keeps its last sequence number, so duplicates with a sequence number are still
 * detected afterwards (sql/README.md). Thread-safe.
 */
public final class Purge {
  /** The pause between two batches, which leaves the database capacity for processing messages. */
  public static final Duration BATCH_INTERVAL = Duration.ofMillis(100);

  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  private final Jdbi jdbi;
  private final String consumerGroup;
  private final Retention retention;
  private final Leases leases;
  private final ExpiredRows expired = new ExpiredRows();

  private volatile Duration interval = BATCH_INTERVAL;

  /** Creates a purge for the process that {@code holder} uniquely identifies. */
  public Purge(Jdbi jdbi, String consumerGroup, String holder, Retention retention) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
    this.retention = retention;
    this.leases = new Leases(consumerGroup, holder);
  }

  /** Deletes the next batch, unless nothing has expired or another process is purging. */
  public PurgeResult next() {
    interval = IDLE_INTERVAL;
    PurgeResult result =
        jdbi.inTransaction(this::takeLease).map(this::next).orElse(PurgeResult.EMPTY);
    if (result.moreMayFollow()) {
      interval = BATCH_INTERVAL;
    }
    return result;
  }

  /** Returns how long to wait before the next batch. */
  public Duration interval() {
    return interval;
  }

  /** Returns the database's time, or empty if another worker has the lease. */
  private Optional<Instant> takeLease(Handle handle) {
    return leases.tryTake(handle, Leases.Kind.PURGE, List.of())
        ? Rows.of(handle.createQuery("select current_timestamp"), Instant.class).findOne()
        : Optional.empty();
  }

  private PurgeResult next(Instant now) {
    Instant inboxLimit = now.minus(retention.inbox());
    int history = batch(inboxLimit, expired::purgeHistory);
    int rows = batch(inboxLimit, expired::purgeMessages);
    if (rows > 0) {
      return new PurgeResult(rows, 0, true);
    }
    int ended = batch(now.minus(retention.groups()), expired::purgeGroups);
    if (ended > 0) {
      return new PurgeResult(0, ended, true);
    }
    int done = batch(inboxLimit, expired::purgeEffects);
    if (done > 0) {
      return new PurgeResult(0, 0, done, true);
    }
    int discarded = batch(inboxLimit, expired::purgeDeadLetters);
    return discarded > 0 || history > 0 ? new PurgeResult(0, 0, true) : PurgeResult.EMPTY;
  }

  private interface Batch {
    int purge(Handle handle, String consumerGroup, Instant before);
  }

  private int batch(Instant before, Batch batch) {
    return jdbi.inTransaction(handle -> batch.purge(handle, consumerGroup, before));
  }
}
