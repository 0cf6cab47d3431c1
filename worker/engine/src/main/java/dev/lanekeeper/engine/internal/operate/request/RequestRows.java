package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import dev.lanekeeper.core.store.consumer.PendingWork;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.Update;

/**
 * Reads and writes the operator requests of a consumer group, such as redrives. Each process that
 * executes a request renews its claim, which uses the database's clock. Thread-safe.
 */
record RequestRows(String consumerGroup) {

  static final String CLAIM_END = "current_timestamp + interval '10' second";
  private static final String HAS_NO_OWNER = "(owner is null or leased_until <= current_timestamp)";
  private static final String INSERT =
      """
      insert into operator_request
             (id, consumer_group, kind, author, reason, canaries, rate, state, is_local,
              stop_requested, items, finished, failed, processed, crashes, created_at)
      values (:id, :consumer_group, :kind, :author, :reason, :canaries, :rate, 'new', false,
              false, :items, 0, 0, 0, 0, current_timestamp)
      """;
  private static final String SELECT =
      """
      select id, kind, author, reason, canaries, rate as messages_per_second,
             stop_requested as is_stop_requested,
             items, failed, processed, created_at, finished as first_unfinished,
             greatest(finished, coalesce(results, 0)) as finished,
             greatest(finished, coalesce(next_position, 0)) as next_position,
             coalesce(owner = shared_by, false) as is_shared,
             case when is_local = true and leased_until <= current_timestamp
                  then 'abandoned' else state end as current_state,
             case when leased_until > current_timestamp then owner end as current_owner
        from operator_request request
       where consumer_group = :consumer_group
      """;
  private static final String FIND = SELECT + " and id = :id";
  private static final String OPEN =
      SELECT + " and " + PendingWork.IS_OPEN_REQUEST + " order by created_at";
  private static final String OPEN_BY_ID = " where id = :id and state in ('new', 'started')";

  private static final String UNOWNED = OPEN_BY_ID + " and " + HAS_NO_OWNER;
  private static final String CLAIM =
      """
      update operator_request
         set state = 'started', is_local = :is_local, owner = :owner, shared_by = null,
             leased_until =
      """
          + CLAIM_END
          + UNOWNED
          + " and is_local = false";
  private static final String ADVANCE =
      """
      update operator_request
         set state = 'started', finished = :finished, results = :results,
             next_position = :next_position, failed = :failed, processed = :processed,
             stop_requested = :stop_requested, owner = :owner, shared_by = :shared_by,
             leased_until =
      """
          + CLAIM_END
          + OPEN_BY_ID;
  private static final String SET_STATE =
      "update operator_request set state = :state, owner = null, leased_until = null";
  private static final String REQUEST_STOP =
      "update operator_request set stop_requested = true" + OPEN_BY_ID;
  private static final String EXPIRED =
      """
      select id
        from operator_request request
       where consumer_group = :consumer_group
         and created_at < current_timestamp - interval '7' day
         and not (
      """
          + PendingWork.IS_OPEN_REQUEST
          + ") and not"
          + RedriveSchedule.KEEPS_GROUP_PARKED
          + "fetch first 5 rows only";
  private static final String DELETE_ITEMS = "delete from request_item where request_id = :id";
  private static final String DELETE = "delete from operator_request where id = :id";

  /** The figures of a {@link RequestProgress} that change while its items are processed. */
  record Counts(
      int firstUnfinished,
      int finished,
      int nextPosition,
      int failed,
      int processed,
      boolean isStopRequested) {}

  /** Stores a request with the items that it acts on. The caller provides the transaction. */
  void insert(Handle handle, Request request, List<RequestItem> items) {
    update(handle, INSERT, request.id())
        .bind("consumer_group", consumerGroup)
        .bind("kind", request.kind().label())
        .bind("author", request.operator().author())
        .bind("reason", ErrorText.storable(request.operator().reason()))
        .bind("canaries", request.limits().canaries().orElse(null))
        .bind("rate", request.limits().messagesPerSecond().filter(Double::isFinite).orElse(null))
        .bind("items", items.size())
        .execute();
    new ItemRows(consumerGroup, request.id()).insert(handle, items);
  }

  Optional<RequestProgress> find(Handle handle, String id) {
    return Rows.of(query(handle, FIND).bind("id", id), RequestProgress.class).findOne();
  }

  /** Returns the open requests, oldest first. */
  List<RequestProgress> open(Handle handle) {
    return Rows.of(query(handle, OPEN), RequestProgress.class).list();
  }

  /** Takes the claim of an open request, and returns false if another process has it. */
  boolean claim(Handle handle, String id, String owner, boolean isLocal) {
    return update(handle, CLAIM, id).bind("owner", owner).bind("is_local", isLocal).execute() == 1;
  }

  /** Locks a request until the transaction ends. Every change of its claims needs this lock. */
  Optional<RequestProgress> lock(Handle handle, String id) {
    return Rows.of(query(handle, FIND + " for update").bind("id", id), RequestProgress.class)
        .findOne();
  }

  /** Stores the progress of a locked request, and takes or renews its claim. */
  void advance(Handle handle, String id, Counts counts, String owner, boolean isShared) {
    update(handle, ADVANCE, id)
        .bind("finished", counts.firstUnfinished())
        .bind("results", counts.finished())
        .bind("next_position", counts.nextPosition())
        .bind("failed", counts.failed())
        .bind("processed", counts.processed())
        .bind("stop_requested", counts.isStopRequested())
        .bind("owner", owner)
        .bind("shared_by", isShared ? owner : null)
        .execute();
  }

  /** Ends the claim of a locked request, and leaves it in the given state. */
  void release(Handle handle, String id, RequestProgress.State state) {
    update(handle, SET_STATE + OPEN_BY_ID, id).bind("state", Labels.of(state)).execute();
  }

  /** Ends an open request, and returns false if a process has its claim. */
  boolean endUnowned(Handle handle, String id, RequestProgress.State state) {
    return update(handle, SET_STATE + UNOWNED, id).bind("state", Labels.of(state)).execute() == 1;
  }

  /**
   * Asks all processes to stop after their current messages. A request without an owner ends at
   * once.
   */
  void stop(Handle handle, String id) {
    update(handle, REQUEST_STOP, id).execute();
    endUnowned(handle, id, RequestProgress.State.STOPPED);
  }

  /**
   * Deletes a few requests that have ended and are more than a week old. Keeps those that still
   * prevent the automatic redrive of a group.
   */
  void deleteExpired(Handle handle) {
    query(handle, EXPIRED).mapTo(String.class).list().forEach(id -> delete(handle, id));
  }

  void delete(Handle handle, String id) {
    update(handle, DELETE, id).execute();
    update(handle, DELETE_ITEMS, id).execute();
  }

  private Query query(Handle handle, String sql) {
    return handle.createQuery(sql).bind("consumer_group", consumerGroup);
  }

  private static Update update(Handle handle, String sql, String id) {
    return handle.createUpdate(sql).bind("id", id);
  }
}
