package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.store.PendingWork;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.Update;

/**
 * Reads and writes the operator requests of a consumer group, such as redrives. The process that
 * executes a request owns it through a lease, which uses the database's clock. Thread-safe.
 */
record RequestRows(String consumerGroup) {

  private static final String LEASE_END = "current_timestamp + interval '10' second";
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
             items, finished, failed, processed, crashes, created_at,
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
  private static final String OWNED = OPEN_BY_ID + " and owner = :owner";
  private static final String UNOWNED = OPEN_BY_ID + " and " + HAS_NO_OWNER;
  private static final String CLAIM =
      """
      update operator_request
         set crashes = crashes + case when owner <> :owner then 1 else 0 end,
             state = 'started', is_local = :is_local, owner = :owner, leased_until =
      """
          + LEASE_END
          + UNOWNED
          + " and is_local = false";
  private static final String RENEW =
      "update operator_request set leased_until = " + LEASE_END + OWNED;
  private static final String ADVANCE =
      """
      update operator_request
         set finished = finished + :finished, failed = failed + :failed,
             processed = processed + :processed, crashes = 0
       where id = :id
      """;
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
          + ") fetch first 5 rows only";
  private static final String DELETE_ITEMS = "delete from request_item where request_id = :id";
  private static final String DELETE = "delete from operator_request where id = :id";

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

  /** Takes the lease of an open request, and returns false if another process has it. */
  boolean claim(Handle handle, String id, String owner, boolean isLocal) {
    return update(handle, CLAIM, id).bind("owner", owner).bind("is_local", isLocal).execute() == 1;
  }

  /** Extends a lease and locks the request. Returns false if the caller no longer owns it. */
  boolean renew(Handle handle, String id, String owner) {
    return update(handle, RENEW, id).bind("owner", owner).execute() == 1;
  }

  void countMessage(Handle handle, String id) {
    update(handle, ADVANCE, id)
        .bind("finished", 0)
        .bind("failed", 0)
        .bind("processed", 1)
        .execute();
  }

  void countItem(Handle handle, String id, ItemOutcome outcome) {
    update(handle, ADVANCE, id)
        .bind("finished", 1)
        .bind("failed", outcome.isDone() ? 0 : 1)
        .bind("processed", 0)
        .execute();
  }

  /** Gives up a lease, and leaves the request in the given state. */
  void release(Handle handle, String id, String owner, RequestProgress.State state) {
    update(handle, SET_STATE + OWNED, id)
        .bind("owner", owner)
        .bind("state", Labels.of(state))
        .execute();
  }

  /** Ends an open request, and returns false if a process has its lease. */
  boolean endUnowned(Handle handle, String id, RequestProgress.State state) {
    return update(handle, SET_STATE + UNOWNED, id).bind("state", Labels.of(state)).execute() == 1;
  }

  /** Asks the owner to stop after its current message. A request without an owner ends at once. */
  void stop(Handle handle, String id) {
    update(handle, REQUEST_STOP, id).execute();
    endUnowned(handle, id, RequestProgress.State.STOPPED);
  }

  /** Deletes a few requests that have ended and are more than a week old. */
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
