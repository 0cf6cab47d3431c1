package dev.lanekeeper.outbox;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic tasks of the outbox relay: purging old rows, and counting the message groups that
 * wait for a missing sequence number. The relay purges between two pages of messages, so it cannot
 * send faster than it deletes. Not thread-safe.
 */
final class OutboxMaintenance {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);
  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(30);
  private static final Duration PURGE_INTERVAL = Duration.ofMinutes(1);

  private final OutboxDatabase database;
  private final OutboxRows rows;
  private final BlockedGroups blocked;
  private final SequenceGaps gaps;
  private final Optional<OutboxPurge> outboxPurge;
  private final Optional<OutboxGroupPurge> groupPurge;
  private final int chunksPerPage;
  private final LongSupplier nanoTime;
  private long nextPurge;
  private long nextGroupPurge;
  private long walkNanos;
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
    this.groupPurge =
        settings.groupRetention().map(age -> new OutboxGroupPurge(settings.topic(), age));
    this.chunksPerPage = 1 + settings.pageSize() / OutboxPurge.CHUNK_SIZE;
    this.nanoTime = nanoTime;
    this.nextPurge = nanoTime.getAsLong();
    this.nextCount = nextPurge;
    this.nextGroupPurge = nextPurge;
  }

  /** Counts the waiting groups if that is due. Reads all unsent rows, so a busy relay skips it. */
  void countIfDue() throws UnreachableException {
    if (nanoTime.getAsLong() - nextCount >= 0) {
      countWaiting();
    }
  }

  /** Deletes up to a little more than a page of old rows, and returns whether more may be left. */
  boolean purge() throws UnreachableException {
    boolean hasMore = true;
    for (int chunk = 0; hasMore && chunk < chunksPerPage; chunk++) {
      boolean hasMoreRows = purgeRows();
      hasMore = purgeGroups() || hasMoreRows;
    }
    return hasMore;
  }

  private boolean purgeRows() throws UnreachableException {
    long now = nanoTime.getAsLong();
    if (outboxPurge.isEmpty() || now - nextPurge < 0) {
      return false;
    }
    nextPurge = now + PURGE_INTERVAL.toNanos(); // Also after a failure, so that sending continues.
    boolean hasMore = database.execute(outboxPurge.get()::purge) == OutboxPurge.CHUNK_SIZE;
    if (hasMore) {
      nextPurge = now;
    }
    return hasMore;
  }

  private boolean purgeGroups() throws UnreachableException {
    long now = nanoTime.getAsLong();
    if (groupPurge.isEmpty() || now - nextGroupPurge < 0) {
      return false;
    }
    nextGroupPurge =
        now
            + Math.max(
                PURGE_INTERVAL.toNanos(),
                groupPurge.get().pauseAfter(Duration.ofNanos(walkNanos)).toNanos());
    boolean hasMore = database.execute(groupPurge.get()::purge);
    walkNanos = hasMore ? walkNanos + nanoTime.getAsLong() - now : 0;
    if (hasMore) {
      nextGroupPurge = now;
    }
    return hasMore;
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
    database.execute(handle -> {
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
