package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.common.jdbc.PostgresStatus;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.Origin;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.sql.Column;
import dev.lanekeeper.core.store.sql.RowStatement;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Records a new message that is next in its group, with one statement that advances the group's row
 * and writes the inbox row. Only a message that may start a group uses an upsert; later messages
 * use a cheaper update.
 *
 * <p>The statement is safe under concurrency although all its parts use one snapshot: {@code
 * update} and {@code on conflict do update} wait for the row's lock and then evaluate its newest
 * version, and {@code on conflict do nothing} also detects rows that are not in the snapshot
 * (https://www.postgresql.org/docs/current/transaction-iso.html#XACT-READ-COMMITTED). Only the
 * search for a {@linkplain Digests digest} needs a later snapshot. Its function takes one, and
 * {@code returning} calls it after the insert.
 */
final class PostgresFastPath implements FastPath {

  private static final String INSERT_INBOX =
      """
      insert into inbox
        (consumer_group, source, event_id, type, topic, message_group, sequence, fingerprint,
         fate, attempts, received_at, settled_at, message_id, delivery_attempt, body, attempt_id,
         json_fingerprint, message_keys, queue_name, queue_offset)
      select consumer_group, :source, :event_id, :type, topic, name, :sequence, :fingerprint,
             'applied', :attempts,
             current_timestamp - cast(:received_at as double precision) * interval '1' second,
             current_timestamp, :message_id, :delivery_attempt, :body, :attempt_id,
             :json_fingerprint, :message_keys, :queue_name, :queue_offset
        from advanced
      on conflict do nothing
      returning case when has_inbox_digest(array[:id_high]) then 0 else 1 end
      """;

  /** The statement for a message that may start a group. Creates the group or advances it. */
  private static final String ENTER_FIRST =
      """
      with advanced as (
        insert into message_group as known
          (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at,
           first_sequence, sent_millis, origin_queue, origin_millis)
        select :consumer_group, :topic, :message_group, :state, :sequence, 0, 'worker',
               current_timestamp, :sequence, :sent_millis, :origin_queue, :origin_millis
         where %2$s
        on conflict (consumer_group, topic, name) do update
           set last_sequence = excluded.last_sequence,
               state = excluded.state,
               sent_millis = greatest(known.sent_millis, excluded.sent_millis),
               origin_queue = coalesce(excluded.origin_queue, known.origin_queue),
               origin_millis = coalesce(excluded.origin_millis, known.origin_millis),
               active_at = current_timestamp,
               changed_at = case when excluded.state = known.state then known.changed_at
                                 else excluded.changed_at end
         where known.state = 'open'
           and known.held_count = 0 and %1$s
        returning consumer_group, topic, name, %3$s
      )
      """
          + INSERT_INBOX;

  /** The statement for a message whose group must already exist. */
  private static final String ENTER_NEXT =
      """
      with advanced as (
        update message_group
           set last_sequence = :sequence,
               state = :state,
               sent_millis = greatest(sent_millis, :sent_millis),
               origin_queue = coalesce(:origin_queue, origin_queue),
               origin_millis = coalesce(:origin_millis, origin_millis),
               active_at = current_timestamp,
               changed_at = case when state = :state then changed_at else current_timestamp end
         where consumer_group = :consumer_group
           and topic = :topic
           and name = :message_group
           and state = 'open'
           and held_count = 0 and %1$s
           and %2$s
        returning consumer_group, topic, name, %3$s
      )
      """
          + INSERT_INBOX;

  private static final String ENTER_UNSEQUENCED =
      """
      with advanced as (
        insert into message_group as known
          (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at,
           origin_queue, origin_millis)
        select :consumer_group, :topic, :message_group, :state, 0, 0, 'worker', current_timestamp,
               :origin_queue, :origin_millis
         where %1$s
        on conflict (consumer_group, topic, name) do update
           set state = excluded.state,
               origin_queue = coalesce(excluded.origin_queue, known.origin_queue),
               origin_millis = coalesce(excluded.origin_millis, known.origin_millis),
               active_at = current_timestamp,
               changed_at = case when excluded.state = known.state then known.changed_at
                                 else excluded.changed_at end
         where known.state = 'open'
           and known.held_count = 0 and %2$s
        returning consumer_group, topic, name, %3$s
      )
      """
          + INSERT_INBOX;

  private static final List<Column<Entry>> PARAMETERS =
      Stream.concat(
              Columns.MESSAGE.stream().map(column -> column.within(Entry::message)),
              Stream.of(
                  Column.number("attempts", Entry::attempt),
                  Column.number("process_id", Entry::processId)))
          .toList();

  private record Entry(IncomingMessage message, long attempt, long processId) {}

  private final SequencePolicy sequences;
  private final RowStatement<Entry> enterFirst;
  private final RowStatement<Entry> enterNext;
  private final RowStatement<Entry> enterUnsequenced;

  PostgresFastPath(SequencePolicy sequences) {
    this.sequences = sequences;
    String noneAhead = DeferredMessages.NONE_AHEAD;
    this.enterFirst = statement(ENTER_FIRST, sequences.isNextSql("known."), noneAhead);
    this.enterNext = statement(ENTER_NEXT, sequences.isNextSql(""), noneAhead);
    this.enterUnsequenced =
        statement(ENTER_UNSEQUENCED, noneAhead, Origin.notOvertakenSql("known."));
  }

  private static RowStatement<Entry> statement(String template, String first, String second) {
    return new RowStatement<>(
        String.format(Locale.ROOT, template, first, second, PostgresStatus.MARK), PARAMETERS);
  }

  @Override
  public boolean tryRecord(Handle handle, IncomingMessage incoming, int attempt) {
    Entry entry = new Entry(incoming, attempt, PostgresStatus.processId(handle.getConnection()));
    return statement(incoming).count(handle, entry) == 1;
  }

  private RowStatement<Entry> statement(IncomingMessage incoming) {
    if (incoming.sequence().isEmpty()) {
      return enterUnsequenced;
    }
    return sequences.canStartGroup(incoming.message()) ? enterFirst : enterNext;
  }
}
