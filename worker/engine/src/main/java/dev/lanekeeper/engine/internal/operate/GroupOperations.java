package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.ShellCommand;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.process.GroupStore;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.group.RestartedSequence;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.OriginalPayloads;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.inbox.Inbox;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Changes groups for operators. Each change is made and recorded in one transaction under the
 * group's row lock, so workers and other operators can run concurrently. Thread-safe.
 */
public final class GroupOperations {
  private static final long MAX_SKIPPED_GAP = 10_000;

  private final Jdbi jdbi;
  private final Inbox inbox = new Inbox();
  private final MessageGroups groups = new MessageGroups();
  private final HeldMessages heldMessages = new HeldMessages();
  private final OperatorActions actions = new OperatorActions();
  private final CommandHints commands;
  private final HeadEffectCheck headEffect;

  public GroupOperations(Jdbi jdbi) {
    this(jdbi, CommandHints.PLAIN);
  }

  /** Creates an instance that uses {@code commands} to suggest commands in its error messages. */
  public GroupOperations(Jdbi jdbi, CommandHints commands) {
    this.jdbi = jdbi;
    this.commands = commands;
    this.headEffect = new HeadEffectCheck(commands);
  }

  /**
   * Pauses a group, so that its new messages are held. The group need not exist yet. A parked group
   * is excluded from redrives while it is paused, and workers retry its head (the held message that
   * blocks it) when it is resumed.
   *
   * @throws NotPossibleException if the group is paused or has ended
   */
  public void pause(GroupKey key, Operator operator) {
    jdbi.useTransaction(handle -> pause(handle, key, operator));
  }

  public void pause(Handle handle, GroupKey key, Operator operator) {
    MessageGroup group = groups.lock(handle, key);
    require(GroupAction.PAUSE, key, group, " already, so it cannot be paused");
    change(handle, key, group.after(GroupAction.PAUSE), operator);
    actions.record(handle, key, Action.PAUSE, operator, group.heldCount());
  }

  /**
   * Resumes a paused group. Workers process its held messages before new ones.
   *
   * @throws NotPossibleException if the group is not paused
   */
  public void resume(GroupKey key, Operator operator) {
    jdbi.useTransaction(
        handle -> {
          MessageGroup group = ParkedGroup.lockKnown(handle, key);
          require(GroupAction.RESUME, key, group, ", not paused");
          change(handle, key, group.after(GroupAction.RESUME), operator);
          actions.record(handle, key, Action.RESUME, operator, group.heldCount());
        });
  }

  /**
   * Reopens an ended group for further messages.
   *
   * @throws NotPossibleException if the group has not ended
   */
  public void reopen(GroupKey key, Operator operator) {
    jdbi.useTransaction(
        handle -> {
          MessageGroup group = ParkedGroup.lockKnown(handle, key);
          require(GroupAction.REOPEN, key, group, ", not ended");
          change(handle, key, group.after(GroupAction.REOPEN), operator);
          actions.record(handle, key, Action.REOPEN, operator, 0);
        });
  }

  /**
   * Starts the sequence numbers of a group again. Workers then apply the messages that the group
   * has kept, in the order of their numbers.
   *
   * @return the number of kept messages
   * @throws NotPossibleException if the group is neither parked nor ended, or has kept no message
   *     with a number that it had already used
   */
  public int restart(GroupKey key, Operator operator) {
    return jdbi.inTransaction(
        handle -> {
          MessageGroup group = ParkedGroup.lockKnown(handle, key);
          require(GroupAction.RESTART, key, group, "; only a parked or ended group can restart");
          RestartedSequence messages = new RestartedSequence(handle, key);
          int refused = group.state() == GroupState.ENDED ? messages.holdRefused() : 0;
          OptionalLong lowest = messages.releaseUpTo(group.lastSequence());
          NotPossibleException.unless(
              lowest.isPresent(),
              key
                  + " has kept no message with a number that it had already used; see: "
                  + commands.group("groups explain", key));
          long first = Math.min(group.firstSequence().orElse(1), lowest.getAsLong());
          MessageGroup next = group.addHeld(refused).startAt(first).after(GroupAction.RESTART);
          change(handle, key, next, operator);
          actions.record(handle, key, Action.RESTART, operator, next.heldCount());
          return next.heldCount();
        });
  }

  /**
   * Turns the head of a parked group into a dead letter, or skips the missing messages of a gap.
   * Workers then process the remaining held messages.
   *
   * @return a description of the skipped messages
   * @throws NotPossibleException if the group is not parked, or an external call for its head may
   *     be running
   */
  public String skipHead(GroupKey key, Operator operator) {
    return jdbi.inTransaction(handle -> skipHead(handle, key, operator));
  }

  /**
   * Skips like {@link #skipHead(GroupKey, Operator)}, if the head has this event id.
   *
   * @throws NotPossibleException if the head is another message
   */
  public String skipHead(GroupKey key, String eventId, Operator operator) {
    return jdbi.inTransaction(
        handle -> {
          String head = ParkedGroup.lock(handle, key, commands).head().message().dedupKey().id();
          NotPossibleException.unless(
              head.equals(eventId),
              key
                  + " is blocked by event "
                  + head
                  + ", not by "
                  + eventId
                  + "; nothing was skipped");
          return skipHead(handle, key, operator);
        });
  }

  public String skipHead(Handle handle, GroupKey key, Operator operator) {
    ParkedGroup parked = ParkedGroup.lock(handle, key, commands);
    return parked.isForGap()
        ? skipGap(handle, key, parked.group(), parked.head(), operator)
        : skip(handle, key, parked.group(), parked.head(), operator);
  }

  /**
   * Turns all conflicts of a parked group into dead letters, such as old events that were sent
   * again.
   *
   * @return a description of the skipped messages
   * @throws NotPossibleException if the group is not parked for a conflict
   */
  public String skipConflicts(GroupKey key, Operator operator) {
    return jdbi.inTransaction(handle -> skipConflicts(handle, key, operator));
  }

  public String skipConflicts(Handle handle, GroupKey key, Operator operator) {
    MessageGroup group = ParkedGroup.lock(handle, key, commands).group();
    NotPossibleException.unless(
        group.isParkedFor(Reason.CONFLICT), key + " is not parked for a conflict");
    int skipped = heldMessages.deadLetterConflicts(handle, key);
    change(handle, key, group.addHeld(-skipped).after(GroupAction.UNPARK), operator);
    actions.record(handle, key, Action.SKIP_HEAD, operator, skipped);
    return "turned " + CountText.of(skipped, "conflict") + " into dead letters";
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
    change(handle, key, group.pass(to, 0).after(GroupAction.UNPARK), operator);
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
    // Skipping a message does not advance this group's sequence number if the message conflicts
    // with a recorded one, or if it was sent to the wrong message group, for example with the id of
    // another order in its body.
    boolean ofThisGroup =
        message.reason() != Reason.MISROUTED && message.reason() != Reason.CONFLICT;
    MessageGroup next = group.addHeld(-1);
    if (ofThisGroup) {
      inbox.settleDead(handle, key, head.position(), Fate.DEAD_LETTERED);
      long sequence = message.sequence().orElse(group.lastSequence());
      next = next.pass(sequence, message.raw().bornAt().toEpochMilli());
    }
    boolean ends = ofThisGroup && message.isLast();
    change(handle, key, ends ? next.end() : next.after(GroupAction.UNPARK), operator);
    return ends ? skipped + "; it was the last of its sequence, so the group has ended" : skipped;
  }

  /**
   * Replaces the payload of a parked group's head. The dedup key stays, and the original is kept as
   * history.
   *
   * @return the original head
   * @throws NotPossibleException if the group is not parked, is parked for a conflict or a gap, or
   *     an external call for the head may have taken effect
   */
  public HeldMessage replaceHead(GroupKey key, Payload payload, Operator operator) {
    return jdbi.inTransaction(handle -> replaceHead(handle, key, payload, operator));
  }

  public HeldMessage replaceHead(Handle handle, GroupKey key, Payload payload, Operator operator) {
    HeldRow head = lockReplaceable(handle, key);
    replacePayload(handle, key, head, payload);
    actions.record(handle, key, Action.REPLACE_HEAD, operator, 1);
    return head.message();
  }

  /**
   * Restores the payload with which a parked group's head arrived. The corrected payloads are kept
   * as history.
   *
   * @throws NotPossibleException if the head is not corrected, or cannot be replaced
   */
  public void revertHead(GroupKey key, Operator operator) {
    jdbi.useTransaction(handle -> revertHead(handle, key, operator));
  }

  public void revertHead(Handle handle, GroupKey key, Operator operator) {
    HeldRow head = lockReplaceable(handle, key);
    byte[] original =
        new OriginalPayloads()
            .find(handle, key, head.message())
            .orElseThrow(
                () ->
                    new NotPossibleException(
                        "the first message of " + key + " has no correction to revert"));
    replacePayload(handle, key, head, new Payload(original));
    actions.record(handle, key, Action.REVERT_HEAD, operator, 1);
  }

  private void replacePayload(Handle handle, GroupKey key, HeldRow head, Payload payload) {
    HeldMessage message = head.message();
    heldMessages.add(handle, key, HeldStatus.DEAD, message.as(Reason.REPLACED), Duration.ZERO);
    heldMessages.replaceBody(
        handle, key, head.position(), payload.body(), payload.fingerprint(message));
  }

  /** Locks a group and returns its head, or throws if the payload must not be replaced. */
  public HeldRow lockReplaceable(Handle handle, GroupKey key) {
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
            + commands
                .group("groups accept-head", key)
                .option(CommandOption.REASON.toString(), "TEXT")
            + "; otherwise skip it, and send the correction as a new message: "
            + skipHead(key));
    headEffect.requireReplaceable(handle, key, message.dedupKey());
    return parked.head();
  }

  private ShellCommand skipHead(GroupKey key) {
    return commands.group("groups skip-head", key).option(CommandOption.REASON.toString(), "TEXT");
  }

  private static void require(
      GroupAction action, GroupKey key, MessageGroup group, String refusal) {
    NotPossibleException.unless(
        action.isPossibleIn(group.state()), key + " is " + group.state().label() + refusal);
  }

  public static void change(Handle handle, GroupKey key, MessageGroup next, Operator operator) {
    GroupStore.change(handle, key, next, Optional.of(operator.author()));
  }
}
