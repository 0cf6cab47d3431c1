package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Columns;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.mapper.reflect.ColumnName;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.Update;

/**
 * Reads and writes the items of one operator request: the groups, dead letters or external calls
 * that it acts on. Items are numbered by position, starting at 0. Thread-safe.
 */
record ItemRows(String consumerGroup, String requestId) {
  private static final int BATCH_SIZE = 1000;
  private static final String INSERT =
      """
      insert into request_item
             (request_id, position, topic, message_group, target, parked_for, is_started, processed)
      values (:request_id, :position, :topic, :message_group, :target, :parked_for, false, 0)
      """;
  private static final String AT_POSITION =
      " where request_id = :request_id and position = :position";
  private static final String SELECT =
      """
      select cast(:consumer_group as varchar) as consumer_group, topic, message_group as name,
             position, target, parked_for, is_started, action_number, processed, status, detail,
             held_count, group_state, owner, coalesce(crashes, 0) as crashes,
             coalesce(leased_until > current_timestamp, false) as is_leased,
             coalesce(leased_until > current_timestamp + interval '8' second, false) as is_fresh
        from request_item
      """;

  private static final String OWNED = AT_POSITION + " and owner = :owner";

  private static final String OPEN =
      SELECT
          + """
           where request_id = :request_id and position >= :position and position < :end_position
             and (status is null or status = 'stopped')
           order by position
          """;

  private static final String CLAIM =
      "update request_item set owner = :owner, crashes = :crashes, leased_until = "
          + RequestRows.CLAIM_END
          + AT_POSITION;

  private static final String START =
      "update request_item set is_started = true, action_number = :action_number" + OWNED;

  private static final String COUNT =
      "update request_item set processed = processed + 1" + AT_POSITION;

  private static final String SAVE =
      """
      update request_item
         set processed = greatest(processed, :processed), crashes = :crashes, owner = :next_owner,
             status = :status, detail = :detail, held_count = :held_count, group_state = :group_state
      """
          + OWNED;

  private static final String ANY_UNAVAILABLE =
      """
      select 1 from request_item
       where request_id = :request_id and status = 'unavailable'
       fetch first 1 row only
      """;

  private static final String RESULTS =
      SELECT
          + """
           where request_id = :request_id and position >= :position and position < :end_position
             and status is not null
           order by position
          """;
  private static final String FAILURES =
      SELECT
          + """
           where request_id = :request_id and status in ('failed', 'unavailable')
           order by position
           fetch first :max_rows rows only
          """;
  private static final String UNFINISHED =
      SELECT
          + """
           where request_id = :request_id and (status is null or status = 'stopped')
           order by position
          """;

  /**
   * An item with the progress recorded so far. Immutable.
   *
   * @param actionNumber the key of the audit log row ({@code operator_action}) that records how
   *     many messages were processed for this item
   * @param owner the process that has claimed the item, and has not released it
   * @param isClaimed whether that claim is valid
   * @param isFresh whether that claim needs no renewal yet
   * @param crashes how many claims have expired since the item last advanced
   */
  record Row(
      int position,
      @Nested RequestItem item,
      boolean isStarted,
      OptionalLong actionNumber,
      int processed,
      Optional<String> owner,
      @ColumnName("is_leased") boolean isClaimed,
      boolean isFresh,
      int crashes) {}

  void insert(Handle handle, List<RequestItem> items) {
    for (int first = 0; first < items.size(); first += BATCH_SIZE) {
      try (PreparedBatch batch = handle.prepareBatch(INSERT)) {
        for (int position = first;
            position < Math.min(first + BATCH_SIZE, items.size());
            position++) {
          RequestItem item = items.get(position);
          batch
              .bind("request_id", requestId)
              .bind("position", position)
              .bind("topic", item.group().topic())
              .bind("message_group", item.group().name())
              .bind("target", item.target())
              .bind("parked_for", item.parkedFor().orElse(null))
              .add();
        }
        batch.execute();
      }
    }
  }

  /** Returns the unfinished items from {@code first} to before {@code end}. */
  List<Row> open(Handle handle, int first, int end) {
    return Rows.of(query(handle, OPEN).bind("position", first).bind("end_position", end), Row.class)
        .list();
  }

  /** Takes or renews the claims on items. */
  void claim(Handle handle, List<ClaimedItem> items, String owner) {
    try (PreparedBatch batch = handle.prepareBatch(CLAIM)) {
      items.forEach(item -> bind(batch, item, owner).add());
      batch.execute();
    }
  }

  /** Records the start of an item. Returns false if another process has taken it over. */
  boolean start(Handle handle, int position, String owner, OptionalLong actionNumber) {
    return update(handle, START, position)
            .bind("owner", owner)
            .bind("action_number", actionNumber)
            .execute()
        == 1;
  }

  void countMessage(Handle handle, int position) {
    update(handle, COUNT, position).execute();
  }

  /** Stores the progress or result of items, and ends the claims on those that are released. */
  void save(Handle handle, List<ClaimedItem> items, String owner) {
    try (PreparedBatch batch = handle.prepareBatch(SAVE)) {
      for (ClaimedItem item : items) {
        Optional<ItemResult> result = item.result();
        bind(batch, item, owner)
            .bind("processed", item.processed())
            .bind("next_owner", item.isReleased() ? null : owner)
            .bind("status", result.map(it -> Labels.of(it.outcome().status())).orElse(null))
            .bind(
                "detail",
                result.map(it -> Columns.error(handle, it.outcome().detail())).orElse(null))
            .bind("held_count", result.map(ItemResult::heldCount).orElse(null))
            .bind("group_state", result.map(it -> it.groupState().label()).orElse(null))
            .add();
      }
      batch.execute();
    }
  }

  private PreparedBatch bind(PreparedBatch batch, ClaimedItem item, String owner) {
    return batch
        .bind("request_id", requestId)
        .bind("position", item.position())
        .bind("owner", owner)
        .bind("crashes", item.crashes());
  }

  /** Returns whether an item has ended because the database or a service was unavailable. */
  boolean hasUnavailable(Handle handle) {
    return query(handle, ANY_UNAVAILABLE).mapTo(Integer.class).findOne().isPresent();
  }

  /** Returns the results from {@code first} to before {@code end}. */
  List<ItemResult> results(Handle handle, int first, int end) {
    Query query = query(handle, RESULTS).bind("position", first).bind("end_position", end);
    return Rows.of(query, ItemResult.class).list();
  }

  List<ItemResult> failures(Handle handle, int limit) {
    return Rows.of(query(handle, FAILURES).bind("max_rows", limit), ItemResult.class).list();
  }

  List<RequestItem> unfinished(Handle handle) {
    return Rows.of(query(handle, UNFINISHED), RequestItem.class).list();
  }

  private Query query(Handle handle, String sql) {
    return handle
        .createQuery(sql)
        .bind("consumer_group", consumerGroup)
        .bind("request_id", requestId);
  }

  private Update update(Handle handle, String sql, int position) {
    return handle.createUpdate(sql).bind("request_id", requestId).bind("position", position);
  }
}
