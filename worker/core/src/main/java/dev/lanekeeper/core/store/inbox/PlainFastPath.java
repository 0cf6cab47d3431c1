package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.Origin;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.SequencePolicy;
import java.util.List;
import java.util.Locale;
import org.jdbi.v3.core.Handle;

/**
 * Records a new message that is next in its group, on databases without data-modifying common table
 * expressions. It needs three statements for an existing group and four for a new one. It uses
 * plain inserts, which suffice because the group's row is locked first. An insert with {@code on
 * duplicate key} would make MariaDB lock more than the inserted row.
 */
final class PlainFastPath implements FastPath {

  /**
   * Advances a group by storing the message's sequence number and the new state in the group's row.
   * The state is assigned last, because in MariaDB later assignments see the earlier ones. A group
   * with earlier deferred messages must not advance. In that case the statement searches for a null
   * key, which matches no row. With a separate condition, MariaDB would first wait for the row's
   * lock.
   */
  private static final String ADVANCE =
      """
      update message_group
         set changed_at = case when state = :state then changed_at else current_timestamp end,
             last_sequence = coalesce(:sequence, last_sequence),
             sent_millis = greatest(sent_millis, :sent_millis),
             origin_queue = coalesce(:origin_queue, origin_queue),
             origin_millis = coalesce(:origin_millis, origin_millis),
             active_at = current_timestamp,
             state = :state
       where consumer_group = :consumer_group
         and topic = :topic
         and name = :message_group
         and state = 'open'
         and held_count = 0
         and (:sequence is null or %s)
         and (:sequence is not null or %s)
         and name = case when %s then :message_group end
      """;

  private static final String CREATE =
      """
      insert into message_group
        (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at,
         first_sequence, sent_millis, origin_queue, origin_millis)
      select :consumer_group, :topic, :message_group, :state, :last_sequence, 0, 'worker',
             current_timestamp, :sequence, :sent_millis, :origin_queue, :origin_millis
       where
      """
          + DeferredMessages.NONE_AHEAD;

  private final SequencePolicy sequences;
  private final String advance;

  PlainFastPath(SequencePolicy sequences) {
    this.sequences = sequences;
    this.advance = advanceSql(sequences);
  }

  /** Returns the statement that advances an existing group if the message is next. */
  static String advanceSql(SequencePolicy sequences) {
    return String.format(
        Locale.ROOT,
        ADVANCE,
        sequences.isNextSql(""),
        Origin.notOvertakenSql(""),
        DeferredMessages.NONE_AHEAD);
  }

  @Override
  public boolean tryRecord(Handle handle, IncomingMessage incoming, int attempt) {
    return SqlFailures.unlessDuplicate(() ->
        (execute(handle, advance, incoming, attempt) || createGroup(handle, incoming))
            && execute(handle, Inbox.SETTLE, incoming, attempt)
            && !new Digests().hasAny(handle, List.of(incoming)));
  }

  /** Creates the group if the message may start one, and no deferred message precedes it. */
  boolean createGroup(Handle handle, IncomingMessage incoming) {
    return sequences.canStartGroup(incoming.message()) && execute(handle, CREATE, incoming, 0);
  }

  private static boolean execute(Handle handle, String sql, IncomingMessage incoming, int attempt) {
    return Columns.bind(handle.createUpdate(sql), incoming, attempt)
            .bind("fate", Fate.APPLIED.label())
            .execute()
        == 1;
  }
}
