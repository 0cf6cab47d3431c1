package dev.lanekeeper.core.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.core.store.effect.EffectState;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.Query;

/** Reads the dead letters, effects and inbox of a consumer group. Takes no locks. Thread-safe. */
public record MessageQueries(Jdbi jdbi, String consumerGroup) {
  /**
   * The error of a call with an unknown outcome, where % stands for the idempotency key. A stored
   * format: {@link #MAY_CALL_AGAIN} finds it in the rows of all versions.
   */
  public static final String UNKNOWN_EFFECT = "it is unknown whether the effect % happened";

  /**
   * An SQL condition that is true if the policy allows repeating a held message's external call.
   * The query must give the message's row the alias {@code held}. With the policy {@code auto}, the
   * handler decides. SQL cannot ask the handler, so the condition is then false only if the
   * message's last error says that the call's outcome is unknown.
   */
  public static final String MAY_CALL_AGAIN =
      """
      exists (select 1
                from consumer_rule recorded
               where recorded.consumer_group = held.consumer_group
                 and recorded.name = 'on-unknown-effect'
                 and (recorded.setting = 'again'
                      or (recorded.setting = 'auto'
                          and coalesce(held.last_error, '')
      """
          + " not like '%"
          + UNKNOWN_EFFECT
          + "%')))\n";

  /** {@code is true} keeps the condition from selecting the index of all dead letters. */
  private static final String DEAD_LETTER =
      "select * from held_message\n"
          + HeldMessages.AT_POSITION
          + "   and (status in ('dead', 'discarded')) is true";

  /** One part of a union, so that every database looks the row up by its key. */
  private static final String DEAD_LETTER_OF_PAGE =
      """
      select PLACE as place, dead.*
        from held_message dead
       where consumer_group = :consumer_group and topic = :topic_PLACE
         and message_group = :message_group_PLACE and position = :position_PLACE
         and (status = 'dead') is true
      """;

  private static final String EFFECT_COLUMNS =
      """
      select consumer_group, source, event_id as id, topic, message_group as name,
             idempotency_key, state, epoch, owner, claimed_until, changed_at,
             (state = 'in_progress' and claimed_until > current_timestamp) as is_claimed,
      """;

  private static final String EFFECTS_IN_STATES =
      EFFECT_COLUMNS
          + """
                 null as result
            from effect
           where consumer_group = :consumer_group and state in (<states>)
           order by changed_at
           fetch first :max_rows rows only
          """;

  private static final String EFFECTS_BY_KEY =
      EFFECT_COLUMNS
          + """
                 result
            from effect
           where consumer_group = :consumer_group and idempotency_key like :beginning
           fetch first 2 rows only
          """;

  private static final String REPEATABLE =
      """
      select count(*)
        from held_message held
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
         and source = :source and event_id = :event_id
         and status = 'held' and why = 'unknown effect' and
      """
          + MAY_CALL_AGAIN;

  /** Selects the oldest applied message. Reads one index entry, whatever the table's size. */
  private static final String OLDEST_APPLIED =
      """
      select settled_at, current_timestamp as now
        from inbox
       where consumer_group = :consumer_group and fate = 'applied'
       order by settled_at
       fetch first 1 row only
      """;

  /**
   * A dead letter's row.
   *
   * @param discardedBy the number of the operator's action that has discarded it
   */
  public record DeadRow(HeldRow row, OptionalLong discardedBy) {}

  /** Identifies a row of {@code held_message}. */
  public record RowKey(GroupKey group, long position) {}

  private record Oldest(Instant settledAt, Instant now) {}

  /** Finds a dead letter, including discarded ones and the originals of corrected messages. */
  public static Optional<DeadRow> deadLetter(Handle handle, GroupKey key, long position) {
    return Columns.bindGroup(handle.createQuery(DEAD_LETTER), key)
        .bind("position", position)
        .map((row, _) -> new DeadRow(HeldRow.read(row), Columns.optionalLong(row, "discarded_by")))
        .findOne();
  }

  /** Reads a few dead letters with one query, and returns those that still exist by their index. */
  public Map<Integer, HeldRow> deadLetters(List<RowKey> keys) {
    String sql =
        IntStream.range(0, keys.size())
            .mapToObj(place -> DEAD_LETTER_OF_PAGE.replace("PLACE", Integer.toString(place)))
            .collect(Collectors.joining("union all\n"));
    return jdbi.withHandle(handle -> {
      Query query = handle.createQuery(sql).bind("consumer_group", consumerGroup);
      for (int place = 0; place < keys.size(); place++) {
        RowKey key = keys.get(place);
        query
            .bind("topic_" + place, key.group().topic())
            .bind("message_group_" + place, key.group().name())
            .bind("position_" + place, key.position());
      }
      return query
          .map((row, _) -> Map.entry(row.getInt("place"), HeldRow.read(row)))
          .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    });
  }

  /** Returns effects in these states, least recently changed first, without their results. */
  public List<EffectRow> effects(Collection<EffectState> states, int limit) {
    List<String> labels = states.stream().map(EffectState::label).toList();
    return list(EffectRow.class, EFFECTS_IN_STATES, Map.of("states", labels, "max_rows", limit));
  }

  /** Returns at most two effects whose idempotency key starts with the given digits. */
  public List<EffectRow> effectsByKey(String prefix) {
    return list(EffectRow.class, EFFECTS_BY_KEY, Map.of("beginning", prefix + "%"));
  }

  /**
   * Returns whether a message's effect has parked its group, and the workers' {@code
   * --on-unknown-effect} policy allows another call.
   */
  public static boolean mayCallAgain(Handle handle, GroupKey group, DedupKey message) {
    Query query = Columns.bindGroup(handle.createQuery(REPEATABLE), group);
    return Columns.bindKey(query, group.consumerGroup(), message).mapTo(Long.class).one() > 0;
  }

  public boolean mayCallAgain(EffectRow effect) {
    return jdbi.withHandle(handle -> mayCallAgain(handle, effect.group(), effect.key().dedupKey()));
  }

  /** Returns the age of the oldest recorded applied message, or zero if there is none. */
  public Duration inboxAge() {
    List<Oldest> rows = list(Oldest.class, OLDEST_APPLIED, Map.of());
    return rows.isEmpty()
        ? Duration.ZERO
        : Duration.between(rows.getFirst().settledAt, rows.getFirst().now);
  }

  private <T> List<T> list(Class<T> type, String sql, Map<String, ?> parameters) {
    return Rows.list(jdbi, consumerGroup, type, sql, parameters);
  }
}
