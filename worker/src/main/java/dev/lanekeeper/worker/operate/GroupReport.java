package dev.lanekeeper.worker.operate;

import dev.lanekeeper.core.message.ProducerHints;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldKeys;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.OriginalPayloads;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.engine.internal.operate.NextStep;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import dev.lanekeeper.outbox.UnsentEvent;
import dev.lanekeeper.worker.store.HeldSummary;
import dev.lanekeeper.worker.store.ReportQueries;
import dev.lanekeeper.worker.store.ReportQueries.Group;
import dev.lanekeeper.worker.store.ReportQueries.SettledContent;
import dev.lanekeeper.worker.store.StoredErrors;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Reads message groups for operators. Takes no locks, so results can be outdated. */
public final class GroupReport {
  /** The most unsent events of one topic that a report lists. */
  static final int MAX_UNSENT = 10;

  /**
   * The most dead letters that a report lists. Unlike held messages, a group can have any number.
   */
  private static final int MAX_DEAD_LETTERS = 1000;

  private final Jdbi jdbi;
  private final OperatorActions actions = new OperatorActions();
  private final GroupHeads heads = new GroupHeads();

  public GroupReport(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /**
   * A group with its stored messages and the latest operator actions on it. Immutable.
   *
   * @param held all held messages and replaced originals, and the first dead letters
   * @param hasMoreDeadLetters whether dead letters are left out
   * @param deferred the number of deferred messages
   * @param deferredError the last error of the first deferred message
   * @param firstMessage the head (the held message that blocks the group), with its payload
   * @param originalPayload the payload with which the head arrived, if it was corrected
   * @param hint suggested settings for decoding the head, if it is undecodable
   * @param contradicted the content in the inbox with which the head conflicts
   * @param mayCallAgain whether the head made an external call with an unknown outcome, which the
   *     workers may repeat
   * @param awaitsFirstSequence whether the group has had no number yet, and waits for 1
   * @param unsent the group's first events that wait in the outbox
   * @param deferralLimit a limit of deferred messages that a worker reports as reached
   */
  public record Detail(
      Group group,
      List<HeldSummary> held,
      boolean hasMoreDeadLetters,
      int deferred,
      Optional<String> deferredError,
      Optional<HeldMessage> firstMessage,
      Optional<byte[]> originalPayload,
      Optional<ProducerHints.Hint> hint,
      Optional<SettledContent> contradicted,
      boolean mayCallAgain,
      List<OperatorActions.Entry> actions,
      boolean awaitsFirstSequence,
      List<UnsentEvent> unsent,
      Optional<Condition> deferralLimit) {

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

    /** Returns {@link #held} with the held messages first, for a page that shows only a part. */
    public List<HeldSummary> heldFirst() {
      return held.stream().sorted(Comparator.comparing(message -> !message.isHeld())).toList();
    }

    /** Returns a suggestion that expects the current head. */
    public NextStep onHead(NextStep.Kind kind) {
      return new NextStep(kind, group.key(), firstMessage.map(head -> head.dedupKey().id()));
    }

    /** Returns the held message that blocks the group, or else the first held message. */
    Optional<HeldSummary> head() {
      List<HeldSummary> waiting = held.stream().filter(HeldSummary::isHeld).toList();
      return waiting.stream()
          .filter(message -> group.reason().equals(Optional.of(message.reason())))
          .findFirst()
          .or(() -> waiting.stream().findFirst());
    }

    /**
     * Returns whether the head has the dedup key of a settled message, and no used sequence number.
     */
    boolean sharesKeyWithSettled() {
      return head()
              .filter(head ->
                  head.sequence().stream().allMatch(number -> number > group.lastSequence()))
              .isPresent()
          && contradictsOwnKey();
    }

    /** Returns whether a held message with another dedup key has the head's sequence number. */
    boolean sharesNumberWithHeld() {
      return head().stream()
          .anyMatch(head ->
              held.stream()
                  .filter(other -> other.isHeld() && !other.dedupKey().equals(head.dedupKey()))
                  .anyMatch(head::competesWith));
    }

    /** Returns whether the head conflicts with a settled message that has its dedup key. */
    boolean contradictsOwnKey() {
      return contradicted.isPresent()
          && contradicted.map(SettledContent::dedupKey).equals(head().map(HeldSummary::dedupKey));
    }

    /** Returns whether another held message has the head's dedup key or sequence. */
    boolean hasOtherContent() {
      return head().stream()
          .anyMatch(head -> held.stream().filter(HeldSummary::isHeld).anyMatch(head::competesWith));
    }
  }

  /** Returns the details of a group; empty if the group is unknown. */
  public Optional<Detail> show(GroupKey key) {
    return jdbi.inTransaction(handle -> {
      int deferred = new DeferredMessages().count(handle, key);
      return ReportQueries.group(handle, key)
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
            .flatMap(message -> ReportQueries.contradictedBy(handle, group.key(), message));

    List<HeldSummary> dead = ReportQueries.dead(handle, group.key(), MAX_DEAD_LETTERS + 1);
    return new Detail(
        group,
        Stream.concat(
                ReportQueries.held(handle, group.key()).stream(),
                dead.stream().limit(MAX_DEAD_LETTERS))
            .sorted(HeldSummary.ORDER)
            .toList(),
        dead.size() > MAX_DEAD_LETTERS,
        deferred,
        new DeferredMessages().errorOfFirst(handle, group.key()),
        head,
        head.flatMap(message -> new OriginalPayloads().find(handle, group.key(), message)),
        head.flatMap(message -> hint(handle, group.key(), message)),
        contradicted,
        head.filter(message -> MessageQueries.mayCallAgain(handle, group.key(), message.dedupKey()))
            .isPresent(),
        actions.last(handle, group.key()),
        group.missingSequence().equals(OptionalLong.of(1))
            && new MessageGroups()
                .read(handle, group.key())
                .filter(MessageGroup::hasStarted)
                .isEmpty(),
        OutboxLookup.unsent(handle, group.key().name(), MAX_UNSENT),
        deferralLimit(handle, group.key().consumerGroup()));
  }

  static Optional<Condition> deferralLimit(Handle handle, String consumerGroup) {
    return ConsumerStatus.withRecentHeartbeat(
            new WorkerRows().list(handle, consumerGroup), Dialect.of(handle).now(handle))
        .stream()
        .flatMap(worker -> worker.health().stream())
        .flatMap(health -> health.conditions().stream())
        .filter(condition -> condition.kind() == Condition.Kind.DEFERRAL_LIMIT)
        .findFirst();
  }

  private static Optional<ProducerHints.Hint> hint(Handle handle, GroupKey key, HeldMessage head) {
    // A hint suggests settings that fix a wrong --dedup-key, so give one only if the message's
    // error names that option.
    boolean needsOtherRules =
        !head.hasKeys() && head.lastError().filter(StoredErrors::namesDedupKey).isPresent();
    if (!needsOtherRules) {
      return Optional.empty();
    }
    ConsumerRules inUse = new RecordedRules().read(handle, key.consumerGroup());
    return ProducerHints.suggest(
            head.raw(), !new HeldKeys().keysRepeat(handle, key.consumerGroup(), key.topic()))
        .filter(hint -> !inUse.includes(hint.options()));
  }
}
