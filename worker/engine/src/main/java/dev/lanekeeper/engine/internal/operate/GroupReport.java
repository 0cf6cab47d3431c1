package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.engine.internal.message.ProducerHints;
import dev.lanekeeper.engine.internal.operate.blocked.GroupHeads;
import dev.lanekeeper.engine.internal.store.Columns;
import dev.lanekeeper.engine.internal.store.DeferredMessages;
import dev.lanekeeper.engine.internal.store.Dialect;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldKeys;
import dev.lanekeeper.engine.internal.store.HeldMessage;
import dev.lanekeeper.engine.internal.store.HeldRow;
import dev.lanekeeper.engine.internal.store.OriginalPayloads;
import dev.lanekeeper.engine.internal.store.Reason;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerRules;
import dev.lanekeeper.engine.internal.store.consumer.RecordedRules;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Reads message groups for operators. Takes no locks, so results can be outdated. */
public final class GroupReport {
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
             fetch first 10000 rows only
            """;

  private static final String ONE =
      COLUMNS
          + """
             where known.consumer_group = :consumer_group
               and known.topic = :topic
               and known.name = :message_group
            """;

  private static final String HELD =
      """
      select position, status, why, source, event_id, sequence, attempts, last_error, held_at,
             message_id, fingerprint
        from held_message
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
       order by sequence nulls first, position
       fetch first 1000 rows only
      """;

  private final Jdbi jdbi;
  private final OperatorActions actions = new OperatorActions();
  private final GroupHeads heads = new GroupHeads();

  public GroupReport(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /**
   * A snapshot of a group. Immutable.
   *
   * @param missingSequence the sequence number that the group waits for, if any
   */
  public record Group(
      GroupKey key,
      GroupState state,
      long lastSequence,
      int heldCount,
      Optional<String> reason,
      String changedBy,
      Instant changedAt,
      OptionalLong missingSequence) {}

  /**
   * A group with its stored messages and the latest operator actions on it. Immutable.
   *
   * @param deferred the number of deferred messages
   * @param firstMessage the head (the held message that blocks the group), with its payload
   * @param originalPayload the payload with which the head arrived, if it was corrected
   * @param hint suggested settings for decoding the head, if it is undecodable
   * @param contradicted the content in the inbox with which the head conflicts
   * @param mayCallAgain whether the head made an external call with an unknown outcome, which the
   *     workers may repeat
   */
  public record Detail(
      Group group,
      List<HeldSummary> held,
      int deferred,
      Optional<HeldMessage> firstMessage,
      Optional<byte[]> originalPayload,
      Optional<ProducerHints.Hint> hint,
      Optional<SettledContent> contradicted,
      boolean mayCallAgain,
      List<OperatorActions.Entry> actions) {

    /** Returns the sequence numbers that are missing before and between the held messages. */
    public Gaps gaps() {
      return Gaps.between(
          group.lastSequence(),
          held.stream()
              .filter(HeldSummary::isHeld)
              .flatMap(message -> message.sequence().stream())
              .sorted()
              .toList());
    }

    /** Returns the held message that blocks the group, or else the first held message. */
    Optional<HeldSummary> head() {
      List<HeldSummary> waiting = held.stream().filter(HeldSummary::isHeld).toList();
      return waiting.stream()
          .filter(message -> group.reason().equals(Optional.of(message.reason())))
          .findFirst()
          .or(() -> waiting.stream().findFirst());
    }

    /** Returns whether another held message has the head's dedup key or sequence. */
    boolean hasOtherContent() {
      return head().stream()
          .anyMatch(head -> held.stream().filter(HeldSummary::isHeld).anyMatch(head::competesWith));
    }
  }

  /** Returns up to 10,000 groups in these states, least recently changed first. */
  public List<Group> list(String consumerGroup, Collection<GroupState> states) {
    return jdbi.withHandle(
        handle ->
            handle
                .createQuery(LIST)
                .bind("consumer_group", consumerGroup)
                .bindList("states", states.stream().map(GroupState::label).toList())
                .map((row, context) -> group(row))
                .list());
  }

  /** Returns the details of a group; empty if the group is unknown. */
  public Optional<Detail> show(GroupKey key) {
    return jdbi.inTransaction(
        handle -> {
          int deferred = new DeferredMessages().count(handle, key);
          return Columns.bindGroup(handle.createQuery(ONE), key)
              .map((row, context) -> group(row))
              .findOne()
              .or(() -> deferred > 0 ? Optional.of(newGroup(handle, key)) : Optional.empty())
              .map(group -> detail(handle, group, deferred));
        });
  }

  /**
   * Returns a placeholder for a group that has no committed row yet, because its first message is
   * still being processed.
   */
  private static Group newGroup(Handle handle, GroupKey key) {
    return new Group(
        key,
        GroupState.OPEN,
        0,
        0,
        Optional.empty(),
        "worker",
        Dialect.of(handle).now(handle),
        OptionalLong.empty());
  }

  private Detail detail(Handle handle, Group group, int deferred) {
    Optional<HeldMessage> head =
        group.heldCount() > 0
            ? heads.head(handle, group.key(), group.reason().orElse("")).map(HeldRow::message)
            : Optional.empty();
    Optional<SettledContent> contradicted =
        head.filter(message -> message.reason() == Reason.CONFLICT)
            .flatMap(message -> SettledContent.contradictedBy(handle, group.key(), message));
    List<HeldSummary> rows =
        Columns.bindGroup(handle.createQuery(HELD), group.key())
            .map((row, context) -> HeldSummary.read(row))
            .list();
    return new Detail(
        group,
        HeldSummary.withoutOutdatedErrors(rows),
        deferred,
        head,
        head.flatMap(message -> new OriginalPayloads().find(handle, group.key(), message)),
        head.flatMap(message -> hint(handle, group.key(), message)),
        contradicted,
        head.filter(message -> EffectReport.mayCallAgain(handle, group.key(), message.dedupKey()))
            .isPresent(),
        actions.last(handle, group.key()));
  }

  private static Optional<ProducerHints.Hint> hint(Handle handle, GroupKey key, HeldMessage head) {
    // A hint suggests settings that fix a wrong --dedup-key, so give one only if the message's
    // error names that option.
    boolean needsOtherRules =
        !head.hasKeys() && head.lastError().orElse("").contains("--dedup-key");
    if (!needsOtherRules) {
      return Optional.empty();
    }
    ConsumerRules inUse = new RecordedRules().read(handle, key.consumerGroup());
    return ProducerHints.suggest(
            head.raw(), !new HeldKeys().keysRepeat(handle, key.consumerGroup(), key.topic()))
        .filter(hint -> !inUse.includes(hint.options()));
  }

  private static Group group(ResultSet row) throws SQLException {
    return new Group(
        new GroupKey(
            row.getString("consumer_group"), row.getString("topic"), row.getString("name")),
        GroupState.ofLabel(row.getString("state")),
        row.getLong("last_sequence"),
        row.getInt("held_count"),
        Optional.ofNullable(row.getString("reason")),
        row.getString("changed_by"),
        row.getTimestamp("changed_at").toInstant(),
        Columns.optionalLong(row, "missing_sequence"));
  }
}
