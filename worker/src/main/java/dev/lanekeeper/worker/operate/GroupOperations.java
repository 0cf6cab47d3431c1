package dev.lanekeeper.worker.operate;

import dev.lanekeeper.program.output.ShellCommand;
import dev.lanekeeper.worker.store.Fate;
import dev.lanekeeper.worker.store.GroupKey;
import dev.lanekeeper.worker.store.GroupState;
import dev.lanekeeper.worker.store.HeldMessage;
import dev.lanekeeper.worker.store.HeldMessages;
import dev.lanekeeper.worker.store.HeldRow;
import dev.lanekeeper.worker.store.HeldStatus;
import dev.lanekeeper.worker.store.Inbox;
import dev.lanekeeper.worker.store.MessageGroup;
import dev.lanekeeper.worker.store.MessageGroups;
import dev.lanekeeper.worker.store.Reason;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Changes groups by hand. Each change is one transaction under the lock on the group's row, with
 * its record, so it is safe beside workers and beside other operators. Thread-safe.
 */
public final class GroupOperations {
  private static final long MAX_SKIPPED_GAP = 10_000;

  private final Jdbi jdbi;
  private final Inbox inbox = new Inbox();
  private final MessageGroups groups = new MessageGroups();
  private final HeldMessages heldMessages = new HeldMessages();
  private final OperatorActions actions = new OperatorActions();
  private final CommandHints commands;
  private final HeadEffect headEffect;

  public GroupOperations(Jdbi jdbi) {
    this(jdbi, CommandHints.PLAIN);
  }

  /**
   * @param commands shown in explanations of what is not possible
   */
  public GroupOperations(Jdbi jdbi, CommandHints commands) {
    this.jdbi = jdbi;
    this.commands = commands;
    this.headEffect = new HeadEffect(commands);
  }

  /**
   * Holds whatever arrives for the group from now on. A group that was never seen can be paused
   * too. One that is parked is left alone by redrives then; when it is resumed, the workers try its
   * head again.
   *
   * @throws NotPossibleException when the group is paused or has ended
   */
  public void pause(GroupKey key, Operator operator) {
    jdbi.useTransaction(handle -> pause(handle, key, operator));
  }

  void pause(Handle handle, GroupKey key, Operator operator) {
    MessageGroup group = groups.lock(handle, key);
    NotPossibleException.unless(
        group.state() != GroupState.PAUSED && group.state() != GroupState.ENDED,
        key + " is " + group.state().label() + " already, so it cannot be paused");
    change(handle, key, group, GroupState.PAUSED, operator);
    actions.record(handle, key, Action.PAUSE, operator, group.heldCount());
  }

  /**
   * Lets a paused group go on: what is held is processed by the workers, in order and first.
   *
   * @throws NotPossibleException when the group is not paused
   */
  public void resume(GroupKey key, Operator operator) {
    jdbi.useTransaction(
        handle -> {
          MessageGroup group = ParkedGroup.lockKnown(handle, key);
          NotPossibleException.unless(
              group.state() == GroupState.PAUSED,
              key + " is " + group.state().label() + ", not paused");
          change(handle, key, group, moving(group.heldCount()), operator);
          actions.record(handle, key, Action.RESUME, operator, group.heldCount());
        });
  }

  /**
   * Takes messages for a group that has ended again.
   *
   * @throws NotPossibleException when the group has not ended
   */
  public void reopen(GroupKey key, Operator operator) {
    jdbi.useTransaction(
        handle -> {
          MessageGroup group = ParkedGroup.lockKnown(handle, key);
          NotPossibleException.unless(
              group.state() == GroupState.ENDED,
              key + " is " + group.state().label() + ", not ended");
          change(handle, key, group, moving(group.heldCount()), operator);
          actions.record(handle, key, Action.REOPEN, operator, 0);
        });
  }

  /**
   * Lets a parked group go on without its head, which becomes a dead letter; or without the
   * messages that are missing, when it waits for some. The workers process what is held behind.
   *
   * @return what was skipped, in words
   * @throws NotPossibleException when the group is not parked, or its head is being called for
   */
  public String skipHead(GroupKey key, Operator operator) {
    return jdbi.inTransaction(handle -> skipHead(handle, key, operator));
  }

  String skipHead(Handle handle, GroupKey key, Operator operator) {
    ParkedGroup parked = ParkedGroup.lock(handle, key, commands);
    return parked.isForGap()
        ? skipGap(handle, key, parked.group(), parked.head(), operator)
        : skip(handle, key, parked.group(), parked.head(), operator);
  }

  private String skipGap(
      Handle handle, GroupKey key, MessageGroup group, HeldRow first, Operator operator) {
    long from = group.lastSequence() + 1;
    long to = first.message().sequence().orElse(from) - 1;
    NotPossibleException.unless(
        to - from < MAX_SKIPPED_GAP,
        String.format(
            Locale.ROOT,
            "%d sequences are missing from %s; not more than %d can be skipped at once",
            to - from + 1,
            key,
            MAX_SKIPPED_GAP));
    for (long sequence = from; sequence <= to; sequence++) {
      inbox.skipGap(handle, key, sequence);
    }
    groups.advance(handle, key, Math.max(group.lastSequence(), to));
    change(handle, key, group, GroupState.WAITING, operator);
    actions.record(handle, key, Action.SKIP_HEAD, operator, 0);
    if (to < from) {
      return "the gap is closed already; the workers process the held messages";
    }
    return to == from
        ? "skipped the missing sequence " + from
        : "skipped the missing sequences " + from + " to " + to;
  }

  private String skip(
      Handle handle, GroupKey key, MessageGroup group, HeldRow head, Operator operator) {
    headEffect.requireUnclaimed(handle, key, head.message().dedupKey());
    HeldMessage message = head.message();
    heldMessages.change(
        handle,
        key,
        head.position(),
        HeldStatus.DEAD,
        message.reason(),
        message.attempts(),
        message.lastError());
    actions.record(handle, key, Action.SKIP_HEAD, operator, 1);
    String skipped = "the head " + message.dedupKey() + " is a dead letter now";
    // A misrouted or contradicting message has no place in this group: its sequence is not passed.
    boolean ofThisGroup =
        message.reason() != Reason.MISROUTED && message.reason() != Reason.CONFLICT;
    if (ofThisGroup) {
      inbox.settleDead(handle, key, head.position(), Fate.DEAD_LETTERED);
      groups.advance(
          handle,
          key,
          Math.max(group.lastSequence(), message.sequence().orElse(group.lastSequence())));
    }
    if (ofThisGroup && message.isLast()) {
      heldMessages
          .refuse(handle, key, OptionalLong.empty())
          .forEach(position -> inbox.settleDead(handle, key, position, Fate.REJECTED));
      groups.change(handle, key, GroupState.ENDED, 0, Optional.empty(), operator.author());
      return skipped + "; it was the last of its sequence, so the group has ended";
    }
    int left = group.heldCount() - 1;
    groups.change(handle, key, moving(left), left, Optional.empty(), operator.author());
    return skipped;
  }

  /**
   * Gives the head of a parked group another payload, under the same dedup key. The original stays
   * as history, which says so.
   *
   * @return the head as it was
   * @throws NotPossibleException when the group is not parked, or parked for a conflict or a gap,
   *     or the effect of its head outside the database happened, or may have
   */
  public HeldMessage replaceHead(GroupKey key, Payload payload, Operator operator) {
    return jdbi.inTransaction(handle -> replaceHead(handle, key, payload, operator));
  }

  HeldMessage replaceHead(Handle handle, GroupKey key, Payload payload, Operator operator) {
    HeldRow head = lockReplaceable(handle, key);
    HeldMessage message = head.message();
    heldMessages.add(handle, key, HeldStatus.DEAD, message.as(Reason.REPLACED), Duration.ZERO);
    heldMessages.replaceBody(
        handle, key, head.position(), payload.body(), payload.fingerprint(message));
    actions.record(handle, key, Action.REPLACE_HEAD, operator, 1);
    return message;
  }

  /** Locks a group, and returns its head if that can have another payload. */
  HeldRow lockReplaceable(Handle handle, GroupKey key) {
    ParkedGroup parked = ParkedGroup.lock(handle, key, commands);
    HeldMessage message = parked.head().message();
    NotPossibleException.unless(
        !parked.isForGap(),
        key
            + " waits for a missing message, so it has no head to replace; send the"
            + " message, or continue without it: "
            + skipHead(key));
    NotPossibleException.unless(
        message.reason() != Reason.CONFLICT,
        key
            + " is parked because two messages conflict. If none of them was applied,"
            + " continue with the new one: "
            + commands.group("groups accept-head", key).option("--reason", "TEXT")
            + "; otherwise skip it, and send the correction as a new message: "
            + skipHead(key));
    headEffect.requireReplaceable(handle, key, message.dedupKey());
    return parked.head();
  }

  private ShellCommand skipHead(GroupKey key) {
    return commands.group("groups skip-head", key).option("--reason", "TEXT");
  }

  private void change(
      Handle handle, GroupKey key, MessageGroup group, GroupState state, Operator operator) {
    groups.change(
        handle,
        key,
        state,
        group.heldCount(),
        state == GroupState.PAUSED ? Optional.of("operator") : Optional.empty(),
        operator.author());
  }

  private static GroupState moving(int held) {
    return held > 0 ? GroupState.WAITING : GroupState.OPEN;
  }
}
