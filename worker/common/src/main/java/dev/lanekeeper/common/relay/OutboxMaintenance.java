package dev.lanekeeper.common.relay;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic tasks that the outbox relay runs while it has nothing to send: purging old rows, and
 * counting the message groups that wait for a missing sequence number. Not thread-safe.
 */
final class OutboxMaintenance {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);
  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(30);
  private static final Duration PURGE_INTERVAL = Duration.ofMinutes(1);
  private static final Duration PURGE_BACKLOG_INTERVAL = Duration.ofMillis(100);

  private final OutboxDatabase database;
  private final OutboxRows rows;
  private final BlockedGroups blocked;
  private final SequenceGaps gaps;
  private final Optional<OutboxPurge> outboxPurge;
  private final LongSupplier nanoTime;
  private long nextPurge;
  private long nextCount;

  OutboxMaintenance(
      OutboxDatabase database,
      OutboxRows rows,
      BlockedGroups blocked,
      RelaySettings settings,
      LongSupplier nanoTime) {
    this.database = database;
    this.rows = rows;
    this.blocked = blocked;
    this.gaps = new SequenceGaps(settings.topic());
    this.outboxPurge = settings.retention().map(age -> new OutboxPurge(settings.topic(), age));
    this.nanoTime = nanoTime;
    this.nextPurge = nanoTime.getAsLong();
    this.nextCount = nextPurge;
  }

  /** Runs the tasks that are due. */
  void run() throws UnreachableException {
    purge();
    if (nanoTime.getAsLong() - nextCount >= 0) {
      countWaiting();
    }
  }

  private void purge() throws UnreachableException {
    if (outboxPurge.isEmpty() || nanoTime.getAsLong() - nextPurge < 0) {
      return;
    }
    int removed = database.execute(outboxPurge.get()::purge);
    Duration pause = removed == OutboxPurge.BATCH_SIZE ? PURGE_BACKLOG_INTERVAL : PURGE_INTERVAL;
    nextPurge = nanoTime.getAsLong() + pause.toNanos();
  }

  /** Updates the counts for the summary that is printed when the relay stops. */
  void finish() {
    try {
      countWaiting();
    } catch (JdbiException | UnreachableException failure) {
      log.warn("the unsent rows in the outbox could not be counted", failure);
    }
  }

  /**
   * Rechecks which message groups are still blocked by a row that cannot be sent, and counts the
   * groups that wait for a missing sequence number.
   */
  private void countWaiting() throws UnreachableException {
    database.execute(
        handle -> {
          blocked.retain((group, sequence) -> rows.isUnsent(handle, group, sequence));
          gaps.count(handle);
          return true;
        });
    nextCount = nanoTime.getAsLong() + COUNT_INTERVAL.toNanos();
  }

  /** Returns the latest count of the groups that wait for a missing sequence number. */
  SequenceGaps.GapCount waiting() {
    return gaps.latestCount();
  }
}
