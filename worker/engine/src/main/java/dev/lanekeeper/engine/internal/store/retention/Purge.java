package dev.lanekeeper.engine.internal.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.engine.internal.store.Leases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Deletes rows whose retention period has passed according to the database's clock, one small batch
 * per transaction. Never deletes unfinished or held messages, or dead letters that no operator has
 * discarded. A group keeps its last sequence number, so duplicates with a sequence number are still
 * detected afterwards (sql/README.md). Thread-safe.
 */
public final class Purge {
  /** The pause between two batches, in which other transactions get the connection. */
  public static final Duration BATCH_INTERVAL = Duration.ofMillis(5);

  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  private final Jdbi jdbi;
  private final String consumerGroup;
  private final Retention retention;
  private final Leases leases;
  private final ExpiredRows expired = new ExpiredRows();

  private volatile Duration interval = BATCH_INTERVAL;
  private @Nullable Pass unfinished;

  /**
   * The batches that delete what had expired at one time. Without this limit, steady traffic would
   * keep the purge busy with the inbox, and the other tables would never get their turn.
   */
  private record Pass(Instant start, ExpiredMessages messages) {
    boolean wasLarge() {
      return messages.total() > ExpiredRows.BATCH_SIZE;
    }
  }

  /** Creates a purge for the process that {@code holder} uniquely identifies. */
  public Purge(Jdbi jdbi, String consumerGroup, String holder, Retention retention) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
    this.retention = retention;
    this.leases = new Leases(consumerGroup, holder);
  }

  /** Deletes the next batch, unless nothing has expired or another process is purging. */
  public synchronized PurgeResult next() {
    Optional<Pass> previous = Optional.ofNullable(unfinished);
    unfinished = null;
    interval = IDLE_INTERVAL;
    Optional<Pass> pass =
        jdbi.inTransaction(this::takeLease).map(now -> previous.orElseGet(() -> newPass(now)));
    PurgeResult result = pass.map(this::next).orElse(PurgeResult.EMPTY);
    if (result.moreMayFollow()) {
      unfinished = pass.orElseThrow();
      interval = BATCH_INTERVAL;
    } else if (pass.filter(Pass::wasLarge).isPresent()) {
      interval = BATCH_INTERVAL; // More rows have expired meanwhile, so a pause would fall behind.
    }
    return result;
  }

  private Pass newPass(Instant now) {
    return new Pass(now, new ExpiredMessages(consumerGroup, now.minus(retention.inbox())));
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

  private PurgeResult next(Pass pass) {
    Instant inboxLimit = pass.start().minus(retention.inbox());
    int history = batch(inboxLimit, expired::purgeHistory);
    int rows = jdbi.inTransaction(pass.messages()::purge);
    if (rows > 0) {
      return new PurgeResult(rows, 0, true);
    }
    int ended = batch(pass.start().minus(retention.groups()), expired::purgeGroups);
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
