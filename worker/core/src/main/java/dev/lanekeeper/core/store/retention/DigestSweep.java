package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.inbox.EventDigest;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.StatementSizes;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * The search for the digests that are older than {@code --id-retention}. It walks through the
 * primary key, because an index on their age would add half to their size. Immutable.
 */
record DigestSweep(String consumerGroup, DigestOwner owner, Duration retention, Instant now) {
  /** The pause after a sweep is this part of the retention. */
  private static final int PAUSE_DIVISOR = 10;

  private static final String OLDEST_DEFERRED =
      "select min(received_at) from deferred_message where consumer_group = :consumer_group";

  private static final String PAGE =
      """
      select id_high, owner_number, settled_minute
        from inbox_digest force index (primary)
       where id_high > :swept_to
       order by id_high
       fetch first :batch rows only
      """;

  private static final String EXPIRED =
      " where id_high in (<id_highs>) and owner_number = :owner_number and settled_minute < :before";

  private static final String CONTINUE =
      "update digest_owner set swept_to = :swept_to where consumer_group = :consumer_group";

  private static final String END =
      """
      update digest_owner
         set swept_to = null, swept_at = :swept_at
       where consumer_group = :consumer_group
      """;

  private record Examined(long idHigh, long ownerNumber, long settledMinute) {}

  /** The expired digests among those that one step has examined. */
  record Step(List<Long> expired, long beforeMinute, boolean hasMore) {}

  /** Examines the next digests unless the sweep pauses, and stores its progress. */
  Step advance(Handle handle, int limit) {
    Duration pause = retention.dividedBy(PAUSE_DIVISOR);
    if (owner.sweptAt().filter(end -> end.plus(pause).isAfter(now)).isPresent()) {
      return new Step(List.of(), 0, false);
    }
    List<Examined> page =
        Rows.of(
                handle
                    .createQuery(PAGE)
                    .bind("swept_to", owner.sweptTo().orElse(Long.MIN_VALUE))
                    .bind("batch", limit),
                Examined.class)
            .list();
    boolean hasMore = page.size() == limit;
    (hasMore
            ? handle.createUpdate(CONTINUE).bind("swept_to", page.getLast().idHigh())
            : handle.createUpdate(END).bind("swept_at", Timestamp.from(now)))
        .bind("consumer_group", consumerGroup)
        .execute();
    // A repeat that has arrived in time is recognized, however long it is deferred.
    Instant before = oldestDeferred(handle).orElse(now).minus(retention);
    long minute = EventDigest.minuteOf(before);
    List<Long> expired =
        page.stream()
            .filter(row -> row.ownerNumber() == owner.number() && row.settledMinute() < minute)
            .map(Examined::idHigh)
            .toList();
    if (!expired.isEmpty()) {
      DigestOwner.forget(handle, consumerGroup, before);
    }
    return new Step(expired, minute, hasMore);
  }

  private Optional<Instant> oldestDeferred(Handle handle) {
    return handle
        .createQuery(OLDEST_DEFERRED)
        .bind("consumer_group", consumerGroup)
        .mapTo(Timestamp.class)
        .findOne()
        .map(Timestamp::toInstant);
  }

  /** Deletes some of a step's expired digests, in any thread. */
  int delete(Handle handle, Step step, List<Long> idHighs) {
    int deleted = 0;
    for (List<Long> part : Chunks.split(idHighs, ExpiredRows.ROWS_PER_STATEMENT)) {
      deleted +=
          handle
              .createUpdate(Dialect.of(handle).deleteByPrimaryKey("inbox_digest") + EXPIRED)
              .bindList("id_highs", StatementSizes.padded(part))
              .bind("owner_number", owner.number())
              .bind("before", step.beforeMinute())
              .execute();
    }
    return deleted;
  }
}
