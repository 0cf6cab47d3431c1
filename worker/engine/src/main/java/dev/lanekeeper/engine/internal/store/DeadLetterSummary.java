package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.statement.Query;

/** A dead letter without its payload. Immutable. */
public record DeadLetterSummary(
    @Nested GroupKey group,
    long position,
    String reason,
    @Nested DedupKey dedupKey,
    int attempts,
    Optional<String> lastError,
    Instant heldAt) {
  private static final String SELECT =
      """
      select consumer_group, topic, message_group as name, position, why as reason,
             source, event_id as id, attempts, last_error, held_at
        from held_message
       where consumer_group = :consumer_group and status = 'dead' and why <> 'replaced'
      """;

  private static final String OLDEST_FIRST = SELECT + " order by held_at, position";

  private static final String NEWEST =
      SELECT
          + " order by held_at desc, message_group, position desc fetch first :max_rows rows only";

  public DeadLetterSummary {
    lastError = lastError.map(ErrorText::withoutLaterError);
  }

  /**
   * Returns all dead letters, the oldest first. The rows are fetched in pages, and only the first
   * line of each error is kept, to save memory.
   */
  public static List<DeadLetterSummary> all(Jdbi jdbi, String consumerGroup) {
    // PostgreSQL fetches rows in pages only inside a transaction.
    return jdbi.inTransaction(handle -> {
      Query query =
          handle
              .createQuery(OLDEST_FIRST)
              .setFetchSize(GroupHeads.FETCH_SIZE)
              .bind("consumer_group", consumerGroup);
      return Rows.of(query, DeadLetterSummary.class).map(DeadLetterSummary::brief).list();
    });
  }

  public static List<DeadLetterSummary> newest(Jdbi jdbi, String consumerGroup, int limit) {
    return Rows.list(
        jdbi, consumerGroup, DeadLetterSummary.class, NEWEST, Map.of("max_rows", limit));
  }

  /** Returns the name by which commands refer to the dead letter. */
  public String name() {
    return group.name() + "/" + position;
  }

  private DeadLetterSummary brief() {
    return new DeadLetterSummary(
        group, position, reason, dedupKey, attempts, lastError.map(ErrorText::brief), heldAt);
  }
}
