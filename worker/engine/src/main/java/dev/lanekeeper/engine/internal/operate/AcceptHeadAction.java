package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.engine.internal.store.HeldConflicts;
import dev.lanekeeper.engine.internal.store.HeldConflicts.Entry;
import java.util.List;
import java.util.Optional;

/**
 * Resolves conflicts between held messages in favor of the latest content, for example after a
 * corrected ledger was sent. The earlier content was never applied, and is kept as history.
 * Immutable.
 *
 * <p>The group continues unless a message conflicts with one that is already in the inbox.
 *
 * @param allConflicts whether more than one message may be replaced
 */
public record AcceptHeadAction(ExpectedHead expectedHead, boolean allConflicts)
    implements OperatorAction<AcceptHeadAction.Result> {
  private static final Inbox INBOX = new Inbox();

  /**
   * The result of a resolution. Immutable.
   *
   * @param accepted the dedup keys of the accepted messages
   * @param conflicts the number of remaining conflicts, which keep the group parked
   */
  public record Result(List<DedupKey> accepted, long conflicts) {}

  @Override
  public Action kind() {
    return Action.ACCEPT_HEAD;
  }

  @Override
  public AllowedStates allowedStates() {
    return AllowedStates.PARKED;
  }

  @Override
  public Change<Result> apply(LockedGroup group) {
    HeldConflicts rows = new HeldConflicts(group.handle(), group.key());
    List<Entry> held = rows.list();
    List<Entry> accepted =
        held.stream()
            .filter(entry -> isLatestOfSeveral(entry, held))
            .filter(entry -> !isSettled(group, entry))
            .toList();
    requireChoice(group, accepted);
    List<Entry> replaced =
        held.stream().filter(entry -> accepted.stream().anyMatch(entry::competesWith)).toList();
    for (Entry entry : replaced) {
      HeadEffectCheck.requireReplaceable(group, entry.dedupKey());
      rows.replace(entry);
    }
    accepted.forEach(rows::accept);
    accepted.stream()
        .filter(entry -> entry.sequence().isEmpty())
        .forEach(entry -> rows.swap(entry, firstOf(replaced, entry)));
    long conflicts =
        held.stream()
            .filter(entry -> entry.reason() == Reason.CONFLICT)
            .filter(entry -> !accepted.contains(entry) && !replaced.contains(entry))
            .count();
    MessageGroup left = group.row().addHeld(-replaced.size());
    MessageGroup next =
        conflicts > 0 ? left.park(Reason.CONFLICT.label()) : left.after(GroupAction.UNPARK);
    Result result = new Result(accepted.stream().map(Entry::dedupKey).toList(), conflicts);
    return new Change<>(Optional.of(next), accepted.size(), result);
  }

  private static boolean isLatestOfSeveral(Entry entry, List<Entry> held) {
    List<Entry> others = held.stream().filter(entry::competesWith).toList();
    return !others.isEmpty()
        && others.stream().allMatch(other -> other.position() < entry.position());
  }

  private static boolean isSettled(LockedGroup group, Entry entry) {
    boolean isPassed =
        entry.sequence().isPresent() && entry.sequence().getAsLong() <= group.row().lastSequence();
    return isPassed
        || INBOX.find(group.handle(), group.key().consumerGroup(), entry.dedupKey()).isPresent();
  }

  private void requireChoice(LockedGroup group, List<Entry> accepted) {
    HeldMessage message = group.head().message();
    DedupKey head = message.dedupKey();
    if (accepted.isEmpty() && message.reason() == Reason.CONFLICT) {
      throw new NotPossibleException(
          "the message that "
              + head
              + " conflicts with was settled before. Skip this one, and send the correction as a"
              + " new message: "
              + group.hint(NextStep.Kind.SKIP_HEAD));
    }
    NotPossibleException.unless(
        !accepted.isEmpty(),
        "no other content is held for the head " + head + "; send the corrected message first");
    NotPossibleException.unless(
        accepted.size() == 1 || allConflicts,
        accepted.size()
            + " messages of the group arrived again with other content; compare them in: "
            + group.hint(NextStep.Kind.SHOW)
            + "; then accept all of them with "
            + group.hints().parameter("all-conflicts"));
  }

  private static Entry firstOf(List<Entry> replaced, Entry accepted) {
    return replaced.stream().filter(accepted::competesWith).findFirst().orElseThrow();
  }
}
