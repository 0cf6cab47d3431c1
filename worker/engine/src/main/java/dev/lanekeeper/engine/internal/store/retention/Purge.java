package dev.lanekeeper.engine.internal.store.retention;

import java.time.Duration;
import java.time.Instant;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Deletes rows whose retention period has passed according to the database's clock, one small batch
 * per transaction. Never deletes unfinished or held messages, or dead letters that no operator has
 * discarded. A group keeps its last sequence number, so duplicates with a sequence number are still
 * detected afterwards (sql/README.md). Thread-safe.
 */
public final class Purge {
  private final Jdbi jdbi;
  private final String consumerGroup;
  private final Retention retention;
  private final PurgeLock lock;
  private final ExpiredRows expired = new ExpiredRows();
  private final ExpiredDeadLetters deadLetters = new ExpiredDeadLetters();

  /** Creates a purge for the process that {@code holder} uniquely identifies. */
  public Purge(Jdbi jdbi, String consumerGroup, String holder, Retention retention) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
    this.retention = retention;
    this.lock = new PurgeLock(consumerGroup, holder);
  }

  /** Deletes the next batch, unless nothing has expired or another process is purging. */
  public PurgeResult next() {
    jdbi.useHandle(lock::prepare);
    int history = batch(retention.inbox(), expired::purgeHistory);
    int rows = batch(retention.inbox(), expired::purgeMessages);
    if (rows > 0) {
      return new PurgeResult(rows, 0, true);
    }
    int ended = batch(retention.groups(), expired::purgeGroups);
    if (ended > 0) {
      return new PurgeResult(0, ended, true);
    }
    int done = batch(retention.inbox(), expired::purgeEffects);
    if (done > 0) {
      return new PurgeResult(0, 0, done, true);
    }
    int discarded = batch(retention.inbox(), deadLetters::purge);
    return discarded > 0 || history > 0 ? new PurgeResult(0, 0, true) : PurgeResult.EMPTY;
  }

  private interface Batch {
    int purge(Handle handle, String consumerGroup, Instant before);
  }

  private int batch(Duration age, Batch batch) {
    return jdbi.inTransaction(
        handle ->
            lock.tryAcquire(handle)
                .map(now -> batch.purge(handle, consumerGroup, now.minus(age)))
                .orElse(0));
  }
}
