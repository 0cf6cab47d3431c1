package dev.lanekeeper.engine.internal.store;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.SqlStatement;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/**
 * Records a new message that is next in its group, on databases without data-modifying common table
 * expressions. It needs two statements for an existing group and three for a new one, batched for
 * several messages. It uses plain inserts, which suffice because the group's row is locked first.
 * An insert with {@code on duplicate key} would make MariaDB lock more than the inserted row.
 */
final class PlainFastPath implements FastPath {
  /** The SQL state class of integrity constraint violations. */
  private static final String CONSTRAINT_VIOLATION_CLASS = "23";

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
             state = :state
       where consumer_group = :consumer_group
         and topic = :topic
         and name = :message_group
         and state = 'open'
         and held_count = 0
         and (:sequence is null or %s)
         and %s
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
    return tryRecordAll(handle, List.of(incoming), attempt).isEmpty();
  }

  @Override
  public List<IncomingMessage> tryRecordAll(
      Handle handle, List<IncomingMessage> messages, int attempt) {
    List<IncomingMessage> behind = advance(handle, messages, attempt);
    Set<String> groups = new HashSet<>();
    List<IncomingMessage> first =
        behind.stream().filter(it -> groups.add(it.message().messageGroup())).toList();
    List<IncomingMessage> early =
        first.stream().filter(it -> !sequences.canStartGroup(it.message())).toList();
    if (!early.isEmpty()) {
      return early;
    }
    if (!createGroups(handle, first, attempt)) {
      return first;
    }
    List<IncomingMessage> next = behind.stream().filter(it -> !first.contains(it)).toList();
    early = advance(handle, next, attempt);
    if (!early.isEmpty()) {
      return early;
    }
    return tryInsert(() -> execute(handle, Inbox.SETTLE, messages, attempt)) ? List.of() : messages;
  }

  /**
   * Advances each message's group. Returns the messages for which that failed, because their group
   * does not exist or they are not next in it.
   */
  private List<IncomingMessage> advance(
      Handle handle, List<IncomingMessage> messages, int attempt) {
    int[] rows = execute(handle, advance, messages, attempt);
    return IntStream.range(0, rows.length)
        .filter(i -> rows[i] != 1)
        .mapToObj(messages::get)
        .toList();
  }

  /** Runs the inserts, and returns false if one of the rows already exists. */
  static boolean tryInsert(Runnable inserts) {
    try {
      inserts.run();
      return true;
    } catch (UnableToExecuteStatementException failure) {
      if (failure.getCause() instanceof SQLException sql
          && String.valueOf(sql.getSQLState()).startsWith(CONSTRAINT_VIOLATION_CLASS)) {
        return false;
      }
      throw failure;
    }
  }

  /**
   * Creates the groups of these messages. Returns false if one exists, or has deferred messages.
   */
  static boolean createGroups(Handle handle, List<IncomingMessage> messages, int attempt) {
    AtomicInteger created = new AtomicInteger();
    return tryInsert(
            () -> created.set(IntStream.of(execute(handle, CREATE, messages, attempt)).sum()))
        && created.get() == messages.size();
  }

  /** Executes the statement for each message, and returns the update counts. */
  private static int[] execute(
      Handle handle, String sql, List<IncomingMessage> messages, int attempt) {
    if (messages.isEmpty()) {
      return new int[0];
    }
    if (messages.size() == 1) {
      return new int[] {bind(handle.createUpdate(sql), messages.get(0), attempt).execute()};
    }
    PreparedBatch batch = handle.prepareBatch(sql);
    messages.forEach(incoming -> bind(batch, incoming, attempt).add());
    return batch.execute();
  }

  private static <S extends SqlStatement<S>> S bind(
      S statement, IncomingMessage incoming, int attempt) {
    return Columns.bind(Origin.bind(statement, incoming.origin()), incoming, attempt)
        .bind("last_sequence", incoming.message().sequence().orElse(0))
        .bind("state", incoming.stateAfter().label())
        .bind("fate", Fate.APPLIED.label());
  }
}
