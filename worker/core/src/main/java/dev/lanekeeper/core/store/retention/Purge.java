package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.common.jdbc.IndexScans;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Claims;
import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Deletes rows whose retention period has passed according to the database's clock, one small chunk
 * per transaction. An inbox row leaves a digest. Never deletes unfinished or held messages, or dead
 * letters that no operator has discarded. Each round gives every table a turn. While the purge is
 * behind, it uses handlers for further chunks (sql/README.md). Thread-safe.
 */
public final class Purge {
  /** The pause between two chunks, in which other transactions get the connection. */
  public static final Duration CHUNK_INTERVAL = Duration.ofMillis(5);

  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  /** Rows wait for up to one idle interval anyway. After twice that time, the purge is behind. */
  private static final Duration MAX_LAG = IDLE_INTERVAL.multipliedBy(2);

  /** A longer pass is behind too. This also covers idle groups, which have no lag. */
  private static final Duration MAX_PASS = Duration.ofSeconds(10);

  private final Jdbi jdbi;
  private final String consumerGroup;
  private final Retention retention;
  private final Claims claims;
  private final Chunks chunks;
  private final LongSupplier nanoTime;
  private volatile Duration interval = CHUNK_INTERVAL;
  private volatile Duration lag = Duration.ZERO;
  private @Nullable Pass unfinished;

  public Purge(
      Jdbi jdbi,
      String consumerGroup,
      String holder,
      Retention retention,
      Chunks chunks,
      LongSupplier nanoTime) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
    this.retention = retention;
    this.claims = new Claims(consumerGroup, holder);
    this.chunks = chunks;
    this.nanoTime = nanoTime;
  }

  /** Runs the next round, unless another process is purging. */
  public synchronized PurgeResult next() {
    Optional<Pass> previous = Optional.ofNullable(unfinished);
    unfinished = null;
    interval = IDLE_INTERVAL;
    Optional<Instant> now = jdbi.inTransaction(this::takeClaim);
    if (now.isEmpty()) {
      return PurgeResult.EMPTY;
    }
    Pass pass = previous.orElseGet(() -> new Pass(now.get()));
    boolean isBehind = lag.compareTo(MAX_LAG) > 0 || pass.isLong();
    PurgeResult result = pass.round(now.get(), isBehind ? chunks : chunks.withoutHelpers());
    if (result.moreMayFollow()) {
      unfinished = pass;
    }
    // More rows have expired during a large pass, so a pause would fall behind.
    if (result.moreMayFollow() || pass.messages.total() > chunks.size()) {
      interval = CHUNK_INTERVAL;
    }
    return result;
  }

  /** Returns whether a pass is unfinished, or expired rows are known. */
  public boolean hasWork() {
    return interval.equals(CHUNK_INTERVAL) || lag.compareTo(Duration.ZERO) > 0;
  }

  /** Returns how long to wait before the next round. */
  public Duration interval() {
    return interval;
  }

  /**
   * Returns how long ago the oldest row that may be deleted has expired, whichever process purges.
   * The result decides whether the next rounds use handlers. Idle groups and digests have no index,
   * and do not count.
   */
  public Duration measureLag() {
    lag = IndexScans.call(jdbi, this::readLag);
    return lag;
  }

  private Duration readLag(Handle handle) {
    Instant now = now(handle);
    Instant cutoff = now.minus(retention.inbox());
    Instant inboxStart = new ExpiredMessages(consumerGroup, retention.inbox(), now).oldest(handle);
    List<Duration> lags = new ArrayList<>(List.of(Duration.between(inboxStart, cutoff)));
    // A group stays at least as long as its messages.
    Duration kept = Collections.max(List.of(retention.groups(), retention.inbox()));
    new ExpiredGroups(consumerGroup, retention, now, now)
        .ended(handle, Instant.EPOCH, inboxStart, 1)
        .forEach(group -> lags.add(Duration.between(group.since().plus(kept), now)));
    for (ExpiredRows.Kind kind : ExpiredRows.Kind.values()) {
      lags.add(new ExpiredRows(consumerGroup, retention, now).lag(handle, kind));
    }
    return Collections.max(lags);
  }

  /** Returns the database's time, or empty if another worker has the claim. */
  private Optional<Instant> takeClaim(Handle handle) {
    return claims.tryTake(handle, Claims.Kind.PURGE, List.of())
        ? Optional.of(now(handle))
        : Optional.empty();
  }

  private static Instant now(Handle handle) {
    return Rows.of(handle.createQuery("select current_timestamp"), Instant.class).one();
  }

  /**
   * The rounds that delete what had expired at one time. Without this limit, steady traffic would
   * never let the purge pause. The time advances only while another table has a backlog.
   */
  private final class Pass {
    private final long createdAt = nanoTime.getAsLong();
    private final ExpiredMessages messages;
    private Instant start;
    private Instant endedFrom = Instant.EPOCH;
    private Instant recordedCutoff = Instant.EPOCH;

    private boolean hasBacklog;

    Pass(Instant start) {
      this.start = start;
      this.messages = new ExpiredMessages(consumerGroup, retention.inbox(), start);
    }

    boolean isLong() {
      return nanoTime.getAsLong() - createdAt >= MAX_PASS.toNanos();
    }

    PurgeResult round(Instant now, Chunks share) {
      if (hasBacklog) {
        start = now;
        messages.extendTo(now);
      }
      hasBacklog = false;
      int others =
          purge(ExpiredRows.Kind.HISTORY, share)
              + purge(ExpiredRows.Kind.DISCARDED, share)
              + purge(ExpiredRows.Kind.AUTOMATIC_REDRIVES, share);
      int effects = purge(ExpiredRows.Kind.EFFECTS, share);
      List<String> expired =
          IndexScans.call(jdbi, handle -> messages.next(handle, share.capacity()));
      recordExpiry(expired);
      int inbox = share.delete(jdbi, expired, messages::delete);
      int groups = purgeGroups(now, share);
      retention.ids().ifPresent(limit -> purgeDigests(limit, now, share));
      return new PurgeResult(
          inbox, groups, effects, hasBacklog || inbox + groups + effects + others > 0);
    }

    private int purge(ExpiredRows.Kind kind, Chunks share) {
      ExpiredRows rows = new ExpiredRows(consumerGroup, retention, start);
      List<Map<String, Object>> keys =
          IndexScans.call(jdbi, handle -> rows.find(handle, kind, share.capacity()));
      hasBacklog |= keys.size() == share.capacity();
      recordExpiry(keys);
      return share.delete(jdbi, keys, (handle, chunk) -> rows.delete(handle, kind, chunk));
    }

    /** Records the cutoff before rows are deleted, so that no history looks complete meanwhile. */
    private void recordExpiry(List<?> rows) {
      Instant cutoff = start.minus(retention.inbox());
      if (!rows.isEmpty() && cutoff.isAfter(recordedCutoff)) {
        jdbi.useTransaction(handle -> DigestOwner.expire(handle, consumerGroup, cutoff));
        recordedCutoff = cutoff;
      }
    }

    private void purgeDigests(Duration limit, Instant now, Chunks share) {
      DigestOwner owner = jdbi.inTransaction(handle -> DigestOwner.of(handle, consumerGroup));
      DigestSweep sweep = new DigestSweep(consumerGroup, owner, limit, now);
      DigestSweep.Step step =
          IndexScans.call(jdbi, handle -> sweep.advance(handle, share.capacity()));
      hasBacklog |= step.hasMore();
      share.delete(jdbi, step.expired(), (handle, chunk) -> sweep.delete(handle, step, chunk));
    }

    private int purgeGroups(Instant now, Chunks share) {
      GroupSweep sweep = jdbi.inTransaction(handle -> GroupSweep.read(handle, consumerGroup, now));
      ExpiredGroups groups = new ExpiredGroups(consumerGroup, retention, start, sweep.createdAt());
      List<GroupKey> keys = new ArrayList<>();
      for (ExpiredGroups.Ended ended :
          IndexScans.call(
              jdbi,
              handle -> groups.ended(handle, endedFrom, messages.progress(), share.capacity()))) {
        keys.add(ended.key());
        endedFrom = ended.since();
      }
      GroupSweep.Step step =
          IndexScans.call(jdbi, handle -> sweep.advance(handle, groups, now, share.capacity()));
      hasBacklog |= step.hasMore() || keys.size() == share.capacity();
      keys.addAll(step.idle());
      return share.delete(jdbi, keys, groups::delete);
    }
  }
}
