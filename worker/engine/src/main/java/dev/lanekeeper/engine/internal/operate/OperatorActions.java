package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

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
         set messages = messages + :messages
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

  private static final String FIND =
      """
      select action, author, reason, messages, done_at from operator_action where number = :number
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

  /** Adds to the messages that actions have affected, given by the actions' numbers. */
  public void count(Handle handle, Map<Long, Integer> messages) {
    try (PreparedBatch batch = handle.prepareBatch(COUNT)) {
      messages.forEach(
          (number, added) -> batch.bind("number", number).bind("messages", added).add());
      batch.execute();
    }
  }

  /** Returns the last actions on a group, newest first. */
  public List<Entry> last(Handle handle, GroupKey key) {
    return Rows.of(Columns.bindGroup(handle.createQuery(LAST), key), Entry.class).list();
  }

  Optional<Entry> find(Handle handle, OptionalLong number) {
    return number.isEmpty()
        ? Optional.empty()
        : Rows.of(handle.createQuery(FIND).bind("number", number), Entry.class).findOne();
  }
}
