package dev.lanekeeper.core.store.consumer;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Update;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the table {@code worker}, in which the workers of a consumer group register and
 * record their heartbeats. Stateless and thread-safe.
 */
public final class WorkerRows {

  private static final String INSERT =
      """
      insert into worker
        (consumer_group, id, topic, host, process_id, version, mode, state, running, started_at,
         heartbeats, heartbeat_at, handlers)
      values (:consumerGroup, :id, :topic, :host, :processId, :version, :mode, :state, 0,
         current_timestamp, 0, current_timestamp, :handlers)
      """;

  private static final String HEARTBEAT =
      """
      update worker
         set state = :state,
             running = :running,
             health = :health, beats_each_second = :is_periodic,
             heartbeats = heartbeats + 1,
             heartbeat_at = current_timestamp
       where consumer_group = :consumer_group
         and id = :id
      """;

  private static final String REPORT_HEALTH =
      """
      update worker set health = :health where consumer_group = :consumer_group and id = :id
      """;

  private static final String LAST_HANDLERS =
      """
      select handlers, health
        from worker
       where consumer_group = :consumer_group
         and handlers is not null
       order by heartbeat_at desc
      """;

  /** A worker that started a moment ago, and after the given time, started with the calling one. */
  private static final String COUNT_OTHER_RECEIVERS =
      """
      select count(*) from worker
       where consumer_group = :consumer_group and id <> :id and state in ('receiving', 'lost')
         and (started_at <= :since or started_at < current_timestamp - interval '1' minute)
      """;

  private static final int MAX_HANDLERS_LENGTH = 1000;

  private static final String DELETE =
      """
      delete from worker
       where consumer_group = :consumer_group
         and id = :id
      """;

  private static final String STOP =
      """
      update worker
         set state = 'stopped',
             running = 0,
             heartbeat_at = current_timestamp
       where consumer_group = :consumer_group
         and id = :id
      """;

  private static final String DELETE_EXPIRED =
      """
      delete from worker
       where consumer_group = :consumer_group
         and heartbeat_at < current_timestamp - interval '7' day
      """;

  /** A worker counts as dead when it is declared gone, or after 30 seconds without a heartbeat. */
  private static final String LIST =
      """
      select topic, host, process_id, version, mode, handlers, state, running, started_at,
             heartbeat_at, health,
             case when state <> 'lost'
                   and heartbeat_at > current_timestamp - interval '30' second
                   and (gone_at is null or gone_at < heartbeat_at)
                  then 1 else 0 end as alive
        from worker
       where consumer_group = :consumer_group
         and state <> 'stopped' and id <> :id
       order by heartbeat_at desc, id
       fetch first 1000 rows only
      """;

  /**
   * Registers a starting worker. Deletes week-old rows, and any row with the same ID left by an
   * earlier registration that seemed to fail but committed.
   */
  public void insert(Handle handle, String id, WorkerRow.Identity worker, WorkerState state) {
    handle.createUpdate(DELETE_EXPIRED).bind("consumer_group", worker.consumerGroup()).execute();
    update(handle, DELETE, worker.consumerGroup(), id).execute();
    handle
        .createUpdate(INSERT)
        .bindMethods(worker)
        .bind("id", id)
        .bind("handlers", column(worker.handlers()))
        .bind("state", state.label())
        .execute();
  }

  /**
   * Records a heartbeat.
   *
   * @param isPeriodic whether the next one follows in a second
   * @return false if the worker has no row
   */
  public boolean heartbeat(
      Handle handle,
      String consumerGroup,
      String id,
      WorkerState state,
      int running,
      WorkerHealth health,
      boolean isPeriodic) {
    return update(handle, HEARTBEAT, consumerGroup, id)
            .bind("state", state.label())
            .bind("running", running)
            .bind("is_periodic", isPeriodic)
            .bind("health", health.toJson())
            .execute()
        == 1;
  }

  /** Stores a worker's health. Call this in the transaction that registers it. */
  public void reportHealth(Handle handle, String consumerGroup, String id, WorkerHealth health) {
    update(handle, REPORT_HEALTH, consumerGroup, id).bind("health", health.toJson()).execute();
  }

  /** Records a clean stop. The row is kept, so that the next worker does not suspect a crash. */
  public void stop(Handle handle, String consumerGroup, String id) {
    update(handle, STOP, consumerGroup, id).execute();
  }

  /**
   * Returns the handlers of the worker with the latest heartbeat, among the workers that recorded
   * their handlers and did not wait for others. The result has no names if there is no such worker.
   */
  public HandlerBuild lastHandlers(Handle handle, String consumerGroup) {
    return handle
        .createQuery(LAST_HANDLERS)
        .bind("consumer_group", consumerGroup)
        .map((row, _) -> readAdmittedHandlers(consumerGroup, row))
        .withStream(rows -> rows.flatMap(Optional::stream).findFirst())
        .orElse(HandlerBuild.named(List.of()));
  }

  private static Optional<HandlerBuild> readAdmittedHandlers(String consumerGroup, ResultSet row)
      throws SQLException {
    Optional<WorkerHealth> health = readHealth(consumerGroup, row);
    HandlerBuild named = HandlerBuild.named(handlers(row.getString("handlers")));
    return health.flatMap(WorkerHealth::differentRules).isPresent()
        ? Optional.empty()
        : Optional.of(health.flatMap(WorkerHealth::handler).orElse(named));
  }

  /**
   * Returns whether a worker other than the given one may have received messages since that time.
   */
  public boolean hasOtherReceivers(Handle handle, String consumerGroup, String id, Instant since) {
    return handle
            .createQuery(COUNT_OTHER_RECEIVERS)
            .bind("consumer_group", consumerGroup)
            .bind("id", id)
            .bind("since", Timestamp.from(since))
            .mapTo(Long.class)
            .one()
        > 0;
  }

  private static @Nullable String column(List<String> handlers) {
    String names = String.join(",", handlers);
    return names.isEmpty() || names.length() > MAX_HANDLERS_LENGTH ? null : names;
  }

  private static List<String> handlers(@Nullable String column) {
    return column == null ? List.of() : List.of(column.split(","));
  }

  private static Update update(Handle handle, String sql, String consumerGroup, String id) {
    return handle.createUpdate(sql).bind("consumer_group", consumerGroup).bind("id", id);
  }

  /** Returns the workers that have not stopped cleanly, latest heartbeat first. */
  public List<WorkerRow> list(Handle handle, String consumerGroup) {
    return others(handle, consumerGroup, "");
  }

  /** Like {@link #list}, without the worker that has the given id. */
  public List<WorkerRow> others(Handle handle, String consumerGroup, String id) {
    return handle
        .createQuery(LIST)
        .bind("id", id)
        .bind("consumer_group", consumerGroup)
        .map((row, _) -> read(consumerGroup, row))
        .list();
  }

  private static WorkerRow read(String consumerGroup, ResultSet row) throws SQLException {
    boolean isAlive = row.getInt("alive") == 1;
    return new WorkerRow(
        new WorkerRow.Identity(
            consumerGroup,
            row.getString("topic"),
            row.getString("host"),
            row.getLong("process_id"),
            row.getString("version"),
            row.getString("mode"),
            handlers(row.getString("handlers"))),
        WorkerState.of(row.getString("state")),
        isAlive ? row.getInt("running") : 0,
        row.getTimestamp("started_at").toInstant(),
        row.getTimestamp("heartbeat_at").toInstant(),
        isAlive,
        readHealth(consumerGroup, row));
  }

  private static Optional<WorkerHealth> readHealth(String consumerGroup, ResultSet row)
      throws SQLException {
    return Optional.ofNullable(row.getString("health"))
        .map(text -> WorkerHealth.fromJson(consumerGroup, text));
  }
}
