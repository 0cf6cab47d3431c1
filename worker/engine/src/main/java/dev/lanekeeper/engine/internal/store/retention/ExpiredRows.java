package dev.lanekeeper.engine.internal.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.engine.internal.store.Columns;
import dev.lanekeeper.engine.internal.store.GroupKey;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.Query;

/**
 * Deletes expired rows, one batch at a time. Rows that an operator may still need are kept,
 * regardless of their age. Each method returns how many rows it removed. Stateless and thread-safe.
 */
final class ExpiredRows {

  /** The maximum number of rows in a batch, which keeps its transaction short. */
  static final int BATCH_SIZE = 2000;

  /** The maximum number of groups in a batch. Each group takes three statements. */
  private static final int GROUP_BATCH_SIZE = 100;

  /**
   * Selects expired records of external calls. Keeps the records of calls made for held messages
   * and dead letters, so that the calls are not repeated.
   */
  static final String FIND_EFFECTS =
      """
      select source, event_id, name
        from effect known
       where consumer_group = :consumer_group
         and state = 'done'
         and changed_at < :before
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = known.consumer_group
                            and held.source = known.source
                            and held.event_id = known.event_id)
       order by changed_at
       fetch first :batch rows only
      """;

  private static final String DELETE_EFFECT =
      """
      delete from effect
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and name = :name
         and state = 'done'
      """;

  /**
   * Selects expired rows of {@code group_history}, the log of unusual events in each group. Keeps
   * those of a group with a held message or a dead letter, because they explain what happened to
   * that message.
   */
  private static final String FIND_HISTORY =
      """
      select number
        from group_history known
       where consumer_group = :consumer_group
         and first_at < :before
         and last_at < :before
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = known.consumer_group
                            and held.topic = known.topic
                            and held.message_group = known.message_group)
       order by first_at
       fetch first :batch rows only
      """;

  private static final String DELETE_HISTORY =
      "delete from group_history where consumer_group = :consumer_group and number = :number";

  /**
   * Matches expired ended groups without stored messages. Ignores the inbox rows that mark sequence
   * numbers skipped by an operator. Those rows are needed to recognize late arrivals, so they are
   * deleted only with their group.
   */
  private static final String ENDED_AND_EMPTY =
      """
         and state = 'ended'
         and changed_at < :before
         and not exists (select 1
                           from inbox
                          where inbox.consumer_group = message_group.consumer_group
                            and inbox.topic = message_group.topic
                            and inbox.message_group = message_group.name
                            and inbox.source <> 'lanekeeper:skipped-gap')
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = message_group.consumer_group
                            and held.topic = message_group.topic
                            and held.message_group = message_group.name)
      """;

  static final String FIND_GROUPS =
      """
      select consumer_group, topic, name
        from message_group
       where consumer_group = :consumer_group
      """
          + ENDED_AND_EMPTY
          + """
       order by changed_at
       fetch first :batch rows only
      """;

  private static final String LOCK_GROUP =
      """
      select 1
        from message_group
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
         for update skip locked
      """;

  private static final String DELETE_GROUP =
      """
      delete from message_group
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """
          + ENDED_AND_EMPTY;

  private static final String DELETE_SKIPPED_GAPS =
      """
      delete from inbox
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and source = 'lanekeeper:skipped-gap'
      """;

  private static final String FIND_DISCARDED =
      """
      select held.topic, held.message_group, held.position, held.source, held.event_id
        from held_message held
        join operator_action action
          on action.number = held.discarded_by
       where held.consumer_group = :consumer_group
         and held.status = 'discarded'
         and action.done_at < :before
       fetch first :batch rows only
      """;

  private static final String DELETE_DISCARDED =
      """
      delete from held_message
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and position = :position
         and status = 'discarded'
      """;

  /** Deletes a dead letter's inbox row, which only records that the message was not applied. */
  private static final String DELETE_INBOX_ROW =
      """
      delete from inbox
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and fate <> 'applied'
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = inbox.consumer_group
                            and held.source = inbox.source
                            and held.event_id = inbox.event_id)
      """;

  /** Deletes discarded dead letters, and their inbox rows. */
  int purgeDeadLetters(Handle handle, String consumerGroup, Instant before) {
    return purge(handle, consumerGroup, before, FIND_DISCARDED, DELETE_DISCARDED, DELETE_INBOX_ROW);
  }

  /** Removes the rows of {@code group_history} whose last event was before the cutoff. */
  int purgeHistory(Handle handle, String consumerGroup, Instant before) {
    return purge(handle, consumerGroup, before, FIND_HISTORY, DELETE_HISTORY);
  }

  /** Deletes the records of external effects that were completed before the cutoff. */
  int purgeEffects(Handle handle, String consumerGroup, Instant before) {
    return purge(handle, consumerGroup, before, FIND_EFFECTS, DELETE_EFFECT);
  }

  /** Runs the deletions for each row that is found, and returns the first one's number of rows. */
  private static int purge(
      Handle handle, String consumerGroup, Instant before, String find, String... deletions) {
    List<Map<String, Object>> keys =
        find(handle, find, consumerGroup, before, BATCH_SIZE).mapToMap().list();
    if (keys.isEmpty()) {
      return 0;
    }
    List<Integer> counts = new ArrayList<>();
    for (String delete : deletions) {
      PreparedBatch batch = handle.prepareBatch(delete);
      keys.forEach(key -> batch.bindMap(key).bind("consumer_group", consumerGroup).add());
      counts.add(Arrays.stream(batch.execute()).sum());
    }
    return counts.get(0);
  }

  /**
   * Deletes groups that ended before the cutoff and have no inbox rows or held messages left. Skips
   * locked groups.
   */
  int purgeGroups(Handle handle, String consumerGroup, Instant before) {
    Query ended = find(handle, FIND_GROUPS, consumerGroup, before, GROUP_BATCH_SIZE);
    return Rows.of(ended, GroupKey.class).list().stream()
        .mapToInt(key -> purgeGroup(handle, key, before))
        .sum();
  }

  /**
   * Locks a group, and deletes it if it still qualifies. It may have changed since it was found.
   */
  private static int purgeGroup(Handle handle, GroupKey key, Instant before) {
    boolean locked =
        Columns.bindGroup(handle.createQuery(LOCK_GROUP), key)
            .mapTo(Integer.class)
            .findOne()
            .isPresent();
    if (!locked) {
      return 0;
    }
    int deleted =
        Columns.bindGroup(handle.createUpdate(DELETE_GROUP), key)
            .bind("before", Timestamp.from(before))
            .execute();
    if (deleted > 0) {
      Columns.bindGroup(handle.createUpdate(DELETE_SKIPPED_GAPS), key).execute();
    }
    return deleted;
  }

  static Query find(Handle handle, String sql, String consumerGroup, Instant before, int limit) {
    return handle
        .createQuery(sql)
        .bind("consumer_group", consumerGroup)
        .bind("before", Timestamp.from(before))
        .bind("batch", limit);
  }
}
