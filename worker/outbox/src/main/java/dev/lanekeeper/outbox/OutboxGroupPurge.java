package dev.lanekeeper.outbox;

import dev.lanekeeper.common.jdbc.IndexScans;
import dev.lanekeeper.common.jdbc.Rows;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Deletes the sequence counters of groups that have had no row in the outbox for the retention
 * time. It walks through the groups, and notes when it first finds one without rows, so that
 * sending needs no further write. Not thread-safe.
 */
final class OutboxGroupPurge {
  private static final String PAGE =
      """
      select message_group, last_sequence, current_timestamp as now,
             case when idle_sequence = last_sequence then idle_since end as idle_since,
             (select sequence from outbox
               where topic = sent.topic and message_group = sent.message_group
               order by sequence fetch first 1 row only) is null as is_idle
        from outbox_sent sent
       where topic = :topic and message_group > :after
       order by message_group
       fetch first :batch rows only
      """;

  private static final String MARK =
      """
      update outbox_sent
         set idle_since = current_timestamp, idle_sequence = :last_sequence
       where topic = :topic and message_group = :message_group
      """;

  /** Skips a group that an application is writing to, because waiting could deadlock with it. */
  private static final String LOCK_COUNTER =
      """
      select last_sequence
        from outbox_group
       where topic = :topic and message_group = :message_group
         for update skip locked
      """;

  /** A query of its own, because MariaDB locks the rows that a deletion's subquery reads. */
  private static final String STATE =
      """
      select (select min(sequence) from outbox
               where topic = :topic and message_group = :message_group) is not null as has_rows,
             (select last_sequence from outbox_group
               where topic = :topic and message_group = :message_group) is not null as has_counter
      """;

  private static final String DELETE_COUNTER =
      "delete from outbox_group where topic = :topic and message_group = :message_group";
  private static final String DELETE_SENT =
      "delete from outbox_sent where topic = :topic and message_group = :message_group";

  /** A walk through the groups is followed by a pause that is this many times as long. */
  private static final int PAUSE_FACTOR = 10;

  /** The fewest walks within the retention. */
  private static final int MIN_WALKS = 20;

  private record State(boolean hasRows, boolean hasCounter) {}

  private record Group(
      String messageGroup,
      long lastSequence,
      Instant now,
      Optional<Instant> idleSince,
      boolean isIdle) {}

  private final String topic;
  private final Duration retention;
  private String position = "";

  OutboxGroupPurge(String topic, Duration retention) {
    this.topic = topic;
    this.retention = retention;
  }

  /** Examines the next groups. Returns false after the last one, and then starts again. */
  boolean purge(Handle handle) {
    Query query =
        handle
            .createQuery(PAGE)
            .bind("topic", topic)
            .bind("after", position)
            .bind("batch", OutboxPurge.CHUNK_SIZE);
    List<Group> page = IndexScans.call(handle, _ -> Rows.of(query, Group.class).list());
    handle.useTransaction(transaction ->
        page.stream().filter(Group::isIdle).forEach(group -> purge(transaction, group)));
    boolean hasMore = page.size() == OutboxPurge.CHUNK_SIZE;
    position = hasMore ? page.getLast().messageGroup() : "";
    return hasMore;
  }

  /**
   * Returns the pause after a walk. It has a limit, because a longer pause leads to a longer walk.
   */
  Duration pauseAfter(Duration walk) {
    return Collections.min(
        List.of(walk.multipliedBy(PAUSE_FACTOR), retention.dividedBy(MIN_WALKS)));
  }

  private void purge(Handle transaction, Group group) {
    if (group.idleSince().isEmpty()) {
      bind(transaction.createUpdate(MARK), group)
          .bind("last_sequence", group.lastSequence())
          .execute();
    } else if (group.idleSince().get().plus(retention).isBefore(group.now())) {
      delete(transaction, group);
    }
  }

  private void delete(Handle transaction, Group group) {
    boolean isLocked =
        bind(transaction.createQuery(LOCK_COUNTER), group)
            .mapTo(Long.class)
            .list()
            .contains(group.lastSequence());
    State state = Rows.of(bind(transaction.createQuery(STATE), group), State.class).one();
    // A writer that numbers its own messages has no counter.
    if (!state.hasRows() && (isLocked || !state.hasCounter())) {
      bind(transaction.createUpdate(DELETE_COUNTER), group).execute();
      bind(transaction.createUpdate(DELETE_SENT), group).execute();
    }
  }

  private <S extends SqlStatement<S>> S bind(S statement, Group group) {
    return statement.bind("topic", topic).bind("message_group", group.messageGroup());
  }
}
