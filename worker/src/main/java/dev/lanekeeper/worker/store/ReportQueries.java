package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import dev.lanekeeper.engine.internal.store.DeadLetterSummary;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.statement.Query;

/** Reads what commands and the console show about a consumer group. Takes no locks. Thread-safe. */
public record ReportQueries(Jdbi jdbi, String consumerGroup) {
  /**
   * The select and from clauses for groups. {@code missing_sequence} is the number that a group
   * with a gap waits for; it is null if a held message can be processed next.
   */
  private static final String COLUMNS =
      """
      select known.consumer_group, known.topic, known.name, known.state, known.last_sequence,
             known.held_count, known.reason, known.changed_by, known.changed_at,
             case
               when (known.state = 'waiting' or (known.state = 'parked' and known.reason = 'gap'))
                and not exists (
                      select 1
                        from held_message held
                       where held.consumer_group = known.consumer_group
                         and held.topic = known.topic
                         and held.message_group = known.name
                         and held.status = 'held'
                         and (held.sequence is null or held.sequence <= known.last_sequence + 1))
               then known.last_sequence + 1
             end as missing_sequence
        from message_group known
      """;

  private static final String LIST =
      COLUMNS
          + """
           where known.consumer_group = :consumer_group and known.state in (<states>)
           order by known.changed_at
           fetch first :max_rows rows only
          """;

  private static final String ONE =
      COLUMNS
          + """
           where known.consumer_group = :consumer_group
             and known.topic = :topic
             and known.name = :message_group
          """;

  private static final String STORED =
      """
      select position, case when why = 'replaced' and status = 'dead' then 'history' else status end as status,
             why as reason, false as is_corrected, source, event_id as id, sequence, attempts, last_error, held_at,
             message_id, fingerprint
        from held_message
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
      """;

  /** The held messages, and the originals of corrected ones. */
  private static final String HELD =
      STORED + "   and (status = 'held' or (status = 'dead' and why = 'replaced'))";

  private static final String DEAD =
      STORED
          + """
             and status <> 'held' and (status <> 'dead' or why <> 'replaced')
           order by sequence nulls first, position
           fetch first :max_rows rows only
          """;

  private static final String DEFERRED_ERRORS =
      """
      select head.topic, head.message_group, tried.last_error
        from (select topic, message_group, min(position) as first_position
                from deferred_message
               where consumer_group = :consumer_group
               group by topic, message_group) head
        join deferred_message waiting
          on waiting.consumer_group = :consumer_group and waiting.topic = head.topic
         and waiting.message_group = head.message_group and waiting.position = head.first_position
        join attempt tried
          on tried.consumer_group = waiting.consumer_group
         and tried.source = waiting.source and tried.event_id = waiting.event_id
       where tried.last_error is not null
      """;

  private static final String HAS_ROWS =
      """
      select exists (select 1 from message_group where consumer_group = :consumer_group)
      """;

  private static final String HAS_PARKED =
      """
      select exists (
               select 1
                 from message_group
                where consumer_group = :consumer_group and state = 'parked')
      """;

  private static final String TOPICS =
      """
      select topic
        from message_group
       where consumer_group = :consumer_group and name = :name
       order by topic
       fetch first 20 rows only
      """;

  private static final String ACTIONS =
      """
      select number, consumer_group, topic, message_group as name,
             action, author, reason, messages, done_at
        from operator_action
       where consumer_group = :consumer_group and number < :before
       order by number desc
       fetch first :max_rows rows only
      """;

  private static final String CONTENT =
      """
      select fingerprint, body, fate, source, event_id as id
        from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      union all
      select fingerprint, body, fate, source, event_id as id
        from inbox
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and sequence = :sequence
         and not (source = :source and event_id = :event_id)
      """;

  /**
   * A snapshot of a group. Immutable.
   *
   * @param missingSequence the sequence number that the group waits for, if any
   */
  public record Group(
      @Nested GroupKey key,
      GroupState state,
      long lastSequence,
      int heldCount,
      Optional<String> reason,
      String changedBy,
      Instant changedAt,
      OptionalLong missingSequence) {}

  /**
   * A recorded action. Immutable.
   *
   * @param group the affected message group; its topic and name are empty for an action on the
   *     whole consumer group
   */
  public record LoggedAction(
      long number, @Nested GroupKey group, @Nested OperatorActions.Entry entry) {
    public boolean appliesToConsumerGroup() {
      return group.name().isEmpty();
    }
  }

  /**
   * The content of a message in the inbox. Immutable.
   *
   * @param body empty if only a hash of the content is stored
   */
  public record SettledContent(
      String fingerprint, Optional<byte[]> body, Fate fate, @Nested DedupKey dedupKey) {
    public Optional<String> text() {
      return body.map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }
  }

  /** Returns groups in these states, least recently changed first. */
  public List<Group> groups(Collection<GroupState> states, int limit) {
    List<String> labels = states.stream().map(GroupState::label).toList();
    return list(Group.class, LIST, Map.of("states", labels, "max_rows", limit));
  }

  public static Optional<Group> group(Handle handle, GroupKey key) {
    return Rows.of(Columns.bindGroup(handle.createQuery(ONE), key), Group.class).findOne();
  }

  /** Returns all held messages of a group, and the originals of corrected ones, in any order. */
  public static List<HeldSummary> held(Handle handle, GroupKey key) {
    Query query = Columns.bindGroup(handle.createQuery(HELD), key);
    return HeldSummary.withoutOutdatedErrors(Rows.of(query, HeldSummary.class).list());
  }

  /** Returns the first dead letters of a group, including discarded ones. */
  public static List<HeldSummary> dead(Handle handle, GroupKey key, int limit) {
    Query query = Columns.bindGroup(handle.createQuery(DEAD), key).bind("max_rows", limit);
    return Rows.of(query, HeldSummary.class).list();
  }

  /**
   * Finds the inbox content with which a held message conflicts, by dedup key or sequence number.
   */
  public static Optional<SettledContent> contradictedBy(
      Handle handle, GroupKey key, HeldMessage message) {
    Query query =
        Columns.bindGroup(handle.createQuery(CONTENT), key)
            .bind("source", message.dedupKey().source())
            .bind("event_id", message.dedupKey().id())
            .bind("sequence", message.sequence());
    return Rows.of(query, SettledContent.class).findFirst();
  }

  /** Returns the groups whose first deferred message has a recorded error, with that error. */
  public Map<GroupKey, String> deferredErrors() {
    return list(DeferredError.class, DEFERRED_ERRORS, Map.of()).stream()
        .collect(
            Collectors.toMap(
                row -> new GroupKey(consumerGroup, row.topic, row.messageGroup),
                row -> ErrorText.brief(row.lastError)));
  }

  private record DeferredError(String topic, String messageGroup, String lastError) {}

  public boolean hasGroups() {
    return list(Boolean.class, HAS_ROWS, Map.of()).getFirst();
  }

  public boolean hasParkedGroups() {
    return list(Boolean.class, HAS_PARKED, Map.of()).getFirst();
  }

  /** Returns the topics that have a message group of this name. */
  public List<String> topicsOf(String name) {
    return list(String.class, TOPICS, Map.of("name", name));
  }

  /**
   * Returns the latest actions of operators, newest first.
   *
   * @param before the exclusive upper bound of the actions' serial numbers
   */
  public List<LoggedAction> actions(long before, int limit) {
    return list(LoggedAction.class, ACTIONS, Map.of("before", before, "max_rows", limit));
  }

  public List<DeadLetterSummary> newestDeadLetters(int limit) {
    return DeadLetterSummary.newest(jdbi, consumerGroup, limit);
  }

  private <T> List<T> list(Class<T> type, String sql, Map<String, ?> parameters) {
    return Rows.list(jdbi, consumerGroup, type, sql, parameters);
  }
}
