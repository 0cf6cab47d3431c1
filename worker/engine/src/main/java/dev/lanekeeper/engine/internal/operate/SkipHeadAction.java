package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.inbox.Inbox;
import java.util.Locale;
import java.util.Optional;

/**
 * Turns the head of a parked group into a dead letter, or skips the missing messages of a gap.
 * Workers then process the remaining held messages. The head of a paused group can be skipped too,
 * which is the way out for a message that is retried without a limit; that group stays paused. The
 * result describes what was skipped. Immutable.
 *
 * @param allConflicts whether to skip all conflicts of a group that is parked for one
 * @param sparesHealthyHead whether to throw a {@link HealthyHeadException} instead of skipping a
 *     message that has never failed, so that the caller can ask first
 */
public record SkipHeadAction(
    ExpectedHead expectedHead, boolean allConflicts, boolean sparesHealthyHead)
    implements OperatorAction<String> {
  private static final long MAX_SKIPPED_GAP = 10_000;
  private static final Inbox INBOX = new Inbox();
  private static final HeldMessages HELD = new HeldMessages();

  public SkipHeadAction(ExpectedHead expectedHead) {
    this(expectedHead, false, false);
  }

  @Override
  public Action kind() {
    return Action.SKIP_HEAD;
  }

  @Override
  public AllowedStates allowedStates() {
    return AllowedStates.WITH_HEAD;
  }

  @Override
  public Change<String> apply(LockedGroup group) {
    HeldRow head = group.head();
    if (allConflicts) {
      return skipConflicts(group);
    }
    if (group.row().state() == GroupState.PAUSED) {
      requireSkippableWhilePaused(group, head.message());
    }
    return group.row().isParkedFor(Reason.GAP) ? skipGap(group, head) : skipMessage(group, head);
  }

  /**
   * Returns why the head of a paused group must not be skipped, as far as its own row shows. A
   * pause erases why the group was parked, so the operator may not know of a gap, a conflict or a
   * partial commit.
   */
  public static Optional<String> obstacleWhilePaused(HeldMessage head, long lastSequence) {
    if (head.reason() == Reason.CONFLICT || head.reason() == Reason.PARTLY_APPLIED) {
      return Optional.of("its head is held for the reason '" + head.reason().label() + "'");
    }
    return head.isConsecutive() && head.sequence().orElseThrow() != lastSequence + 1
        ? Optional.of("it waits for sequence " + (lastSequence + 1))
        : Optional.empty();
  }

  private static void requireSkippableWhilePaused(LockedGroup group, HeldMessage head) {
    Optional<String> obstacle = obstacleWhilePaused(head, group.row().lastSequence());
    if (obstacle.isEmpty() && HELD.hasConflict(group.handle(), group.key(), head.dedupKey())) {
      obstacle = Optional.of("a later message conflicts with its head");
    }
    if (obstacle.isPresent()) {
      throw new NotPossibleException(
          group.key()
              + " is paused, and "
              + obstacle.get()
              + "; that can be skipped only while the group is parked");
    }
    HeadEffectCheck.requireKnownOutcome(group, head.dedupKey());
  }

  private static Change<String> skipConflicts(LockedGroup group) {
    NotPossibleException.unless(
        group.row().isParkedFor(Reason.CONFLICT), group.key() + " is not parked for a conflict");
    int skipped = HELD.deadLetterConflicts(group.handle(), group.key());
    return unpark(
        group.row().addHeld(-skipped),
        skipped,
        "turned " + CountText.of(skipped, "conflict") + " into dead letters");
  }

  private static Change<String> skipGap(LockedGroup group, HeldRow first) {
    long from = group.row().lastSequence() + 1;
    long to = first.message().sequence().orElse(from) - 1;
    if (to - from >= MAX_SKIPPED_GAP && mayStartAnywhere(group)) {
      return unpark(group.row().startAt(to + 1), 0, "the group starts at sequence " + (to + 1));
    }
    NotPossibleException.unless(
        to - from < MAX_SKIPPED_GAP,
        String.format(
            Locale.ROOT,
            "%d sequences are missing from %s; not more than %d can be skipped at once",
            to - from + 1,
            group.key(),
            MAX_SKIPPED_GAP));
    for (long sequence = from; sequence <= to; sequence++) {
      INBOX.skipGap(group.handle(), group.key(), sequence);
    }
    MessageGroup next = group.row().pass(to, 0);
    if (to < from) {
      return unpark(next, 0, "the gap is closed already; the workers process the held messages");
    }
    String missing = to == from ? "sequence " + from : "sequences " + from + " to " + to;
    return unpark(next, 0, "skipped the missing " + missing);
  }

  /** Returns whether the group needs no inbox rows for the numbers before its first message. */
  private static boolean mayStartAnywhere(LockedGroup group) {
    return !group.row().hasStarted()
        && new RecordedRules().read(group.handle(), group.key().consumerGroup()).sequences().first()
            == FirstSequence.ANY;
  }

  private Change<String> skipMessage(LockedGroup group, HeldRow head) {
    HeldMessage message = head.message();
    HeadEffectCheck.requireUnclaimed(group, message.dedupKey());
    if (sparesHealthyHead && hasNeverFailed(message)) {
      throw new HealthyHeadException(group.key(), message);
    }
    HELD.change(
        group.handle(),
        group.key(),
        head.position(),
        HeldStatus.DEAD,
        message.reason(),
        message.attempts(),
        message.lastError().map(ErrorText::withoutLaterError));
    MessageGroup next = group.row().addHeld(-1);
    String skipped =
        "the head "
            + message.dedupKey()
            + " is a dead letter now"
            + (hasNeverFailed(message) ? "; it had never failed" : "");
    // Skipping a message does not advance this group's sequence number if the message conflicts
    // with a recorded one, or if it was sent to the wrong message group, for example with the id of
    // another order in its body.
    if (message.reason() == Reason.MISROUTED || message.reason() == Reason.CONFLICT) {
      return unpark(next, 1, skipped);
    }
    INBOX.settleDead(group.handle(), group.key(), head.position(), Fate.DEAD_LETTERED);
    long sequence = message.sequence().orElse(next.lastSequence());
    next = next.pass(sequence, message.raw().bornAt().toEpochMilli());
    return message.isLast()
        ? new Change<>(
            Optional.of(next.end()),
            1,
            skipped + "; it was the last of its sequence, so the group has ended")
        : unpark(next, 1, skipped);
  }

  /** Returns whether a message only waits for its turn, without a recorded attempt or error. */
  private static boolean hasNeverFailed(HeldMessage message) {
    return message.reason().isWaiting() && message.attempts() == 0 && message.lastError().isEmpty();
  }

  private static Change<String> unpark(MessageGroup row, int messages, String description) {
    return row.state() == GroupState.PAUSED
        ? new Change<>(Optional.of(row), messages, description + "; the group stays paused")
        : new Change<>(Optional.of(row.after(GroupAction.UNPARK)), messages, description);
  }
}
