package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.store.Columns;
import dev.lanekeeper.engine.internal.store.GroupKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Writes and reads the log of operator actions. Stateless and thread-safe. */
public final class OperatorActions {

  private static final String RECORD =
      """
      insert into operator_action
        (consumer_group, topic, message_group, action, author, reason, messages, done_at)
      values
        (:consumer_group, :topic, :message_group, :action, :author, :reason, :messages,
         current_timestamp)
      """;

  private static final String COUNT =
      """
      update operator_action
         set messages = messages + 1
       where number = :number
      """;

  private static final String LAST =
      """
      select action, author, reason, messages, done_at
        from operator_action
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
       order by number desc
       fetch first 10 rows only
      """;

  private static final String DISCARD =
      """
      select action.action, action.author, action.reason, action.messages, action.done_at
        from held_message held
        join operator_action action
          on action.number = held.discarded_by
       where held.consumer_group = :consumer_group
         and held.topic = :topic
         and held.message_group = :message_group
         and held.position = :position
      """;

  /** One recorded action. Immutable. */
  public record Entry(String action, String author, String reason, int messages, Instant doneAt) {}

  /**
   * Records an action in the transaction that performs it.
   *
   * @param messages the number of affected messages
   * @return the serial number of the action
   */
  public long record(Handle handle, GroupKey key, Action action, Operator operator, int messages) {
    return Columns.bindGroup(handle.createUpdate(RECORD), key)
        .bind("action", action.label())
        .bind("author", operator.author())
        .bind("reason", ErrorText.storable(operator.reason()))
        .bind("messages", messages)
        .executeAndReturnGeneratedKeys("number")
        .mapTo(Long.class)
        .one();
  }

  /** Adds one to the number of messages that a recorded action, such as a redrive, has affected. */
  public void count(Handle handle, long number) {
    handle.createUpdate(COUNT).bind("number", number).execute();
  }

  /** Returns the last actions on a group, newest first. */
  public List<Entry> last(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(LAST), key)
        .map((row, context) -> entry(row))
        .list();
  }

  /** Returns the action that discarded a dead letter, if any. */
  Optional<Entry> findDiscardAction(Handle handle, GroupKey key, long position) {
    return Columns.bindGroup(handle.createQuery(DISCARD), key)
        .bind("position", position)
        .map((row, context) -> entry(row))
        .findOne();
  }

  private static Entry entry(ResultSet row) throws SQLException {
    return new Entry(
        row.getString("action"),
        row.getString("author"),
        row.getString("reason"),
        row.getInt("messages"),
        row.getTimestamp("done_at").toInstant());
  }
}
