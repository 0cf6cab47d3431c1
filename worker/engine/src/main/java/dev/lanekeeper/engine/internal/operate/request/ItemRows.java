package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.Nested;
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
             held_count, group_state
        from request_item
      """;

  private static final String READ = SELECT + AT_POSITION;
  private static final String START =
      "update request_item set is_started = true, action_number = :action_number" + AT_POSITION;
  private static final String COUNT =
      "update request_item set processed = processed + 1" + AT_POSITION;
  private static final String FINISH =
      """
      update request_item
         set status = :status, detail = :detail, held_count = :held_count, group_state = :group_state
      """
          + AT_POSITION;
  private static final String RESULTS =
      SELECT
          + """
       where request_id = :request_id and position >= :position and position <= :last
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
   */
  record Row(
      int position,
      @Nested RequestItem item,
      boolean isStarted,
      OptionalLong actionNumber,
      int processed) {}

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

  Row read(Handle handle, int position) {
    return Rows.of(query(handle, READ).bind("position", position), Row.class).one();
  }

  void start(Handle handle, int position, OptionalLong actionNumber) {
    update(handle, START, position).bind("action_number", actionNumber).execute();
  }

  void countMessage(Handle handle, int position) {
    update(handle, COUNT, position).execute();
  }

  /**
   * Stores an item's outcome. The {@code group} argument is empty if the item's group has ended and
   * was purged.
   */
  void finish(Handle handle, int position, ItemOutcome outcome, Optional<MessageGroup> group) {
    update(handle, FINISH, position)
        .bind("status", Labels.of(outcome.status()))
        .bind("detail", ErrorText.storable(outcome.detail()))
        .bind("held_count", group.map(MessageGroup::heldCount).orElse(0))
        .bind("group_state", group.map(MessageGroup::state).orElse(GroupState.ENDED).label())
        .execute();
  }

  /** Returns the results between two positions, both inclusive. */
  List<ItemResult> results(Handle handle, int first, int last) {
    Query query = query(handle, RESULTS).bind("position", first).bind("last", last);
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
