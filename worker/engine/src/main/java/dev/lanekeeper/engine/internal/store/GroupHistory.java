package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.engine.internal.message.ErrorText;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Update;

/**
 * Records unusual events of message groups, in the transaction that causes them. For some kinds of
 * event, consecutive repetitions within an hour are counted in one row. A group keeps its last
 * {@value #MAX_ROWS} rows. Stateless and thread-safe.
 */
public final class GroupHistory {
  static final int MAX_ROWS = 500;

  private static final String OF_GROUP =
      """
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
      """;

  private static final String COUNT =
      """
      update group_history
         set times = times + :times,
             source = :source,
             event_id = :event_id,
             sequence = :sequence,
             attempts = :attempts,
             last_at = current_timestamp
       where number = :number
         and event = :event
         and why = :why
         and error = :error
         and (event <> 'failed' or (source = :source and event_id = :event_id))
         and first_at > current_timestamp - interval '1' hour
      """;

  /** As a subquery of the update, this would make MariaDB read the whole table. */
  private static final String NEWEST = "select max(number) from group_history" + OF_GROUP;

  private static final String INSERT =
      """
      insert into group_history
        (consumer_group, topic, message_group, event, why, source, event_id, sequence, attempts,
         error, times, first_at, last_at)
      values
        (:consumer_group, :topic, :message_group, :event, :why, :source, :event_id, :sequence,
         :attempts, :error, :times, current_timestamp, current_timestamp)
      """;

  private static final String DELETE_OLDEST =
      "delete from group_history\n"
          + OF_GROUP
          + "   and number <= (select number\n"
          + "                    from (select number from group_history\n"
          + OF_GROUP
          + "                   order by number desc offset :most rows fetch first 1 row only) oldest)";

  /**
   * Records what happened to a message.
   *
   * @param why a short reason; may be empty
   * @param attempts how often the handler was started
   * @param error the error text; may be empty
   */
  public void record(
      Handle handle,
      IncomingMessage message,
      GroupEvent event,
      String why,
      int attempts,
      String error) {
    record(handle, message, event, why, attempts, error, 1);
  }

  /** Records the same event for several messages of a group, of which the given one is the last. */
  public void record(
      Handle handle,
      IncomingMessage message,
      GroupEvent event,
      String why,
      int attempts,
      String error,
      int times) {
    boolean counted =
        event.isAggregated()
            && newest(handle, message.key())
                .map(
                    number ->
                        bind(handle.createUpdate(COUNT), message, event, why, attempts, error)
                                .bind("number", number)
                                .bind("times", times)
                                .execute()
                            > 0)
                .orElse(false);
    if (!counted) {
      bind(handle.createUpdate(INSERT), message, event, why, attempts, error)
          .bind("times", times)
          .execute();
      deleteOldest(handle, message.key());
    }
  }

  /** Records that a group was parked because of missing messages. */
  public void recordGap(Handle handle, GroupKey key, long missing) {
    Columns.bindGroup(handle.createUpdate(INSERT), key)
        .bind("event", GroupEvent.PARKED.label())
        .bind("why", Reason.GAP.label())
        .bind("source", (String) null)
        .bind("event_id", (String) null)
        .bind("sequence", missing)
        .bind("attempts", 0)
        .bind("error", "")
        .bind("times", 1)
        .execute();
    deleteOldest(handle, key);
  }

  private static Optional<Long> newest(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(NEWEST), key).mapTo(Long.class).findOne();
  }

  private static void deleteOldest(Handle handle, GroupKey key) {
    Columns.bindGroup(handle.createUpdate(DELETE_OLDEST), key).bind("most", MAX_ROWS).execute();
  }

  private static Update bind(
      Update statement,
      IncomingMessage message,
      GroupEvent event,
      String why,
      int attempts,
      String error) {
    return Columns.bindGroup(statement, message.key())
        .bind("event", event.label())
        .bind("why", why)
        .bind("source", message.message().dedupKey().source())
        .bind("event_id", message.message().dedupKey().id())
        .bind("sequence", message.message().sequence())
        .bind("attempts", attempts)
        .bind("error", ErrorText.storable(error));
  }
}
