package dev.lanekeeper.core.process;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.GroupEvent;
import dev.lanekeeper.core.store.group.GroupHistory;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldKeys;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Attempts;
import dev.lanekeeper.core.store.inbox.Digests;
import dev.lanekeeper.core.store.inbox.FastPath;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Writes the decisions about groups: to the group's row, the inbox, the held messages, the history
 * and the settled offsets. No other class changes a group. The caller holds the lock on the group's
 * row (worker/design.md, G6). Thread-safe.
 */
public final class GroupStore {

  private static final Optional<String> WORKER = Optional.of("worker");
  private static final MessageGroups GROUPS = new MessageGroups();
  private static final HeldMessages HELD = new HeldMessages();
  private static final Inbox INBOX = new Inbox();
  private static final GroupHistory HISTORY = new GroupHistory();

  private final ProcessingScope scope;
  private final FastPath fastPath;
  private final GroupRules rules;
  private final InboxBody inboxBody;

  GroupStore(ProcessingScope scope, GroupRules rules, InboxBody inboxBody) {
    this.scope = scope;
    this.fastPath = FastPath.of(scope.dialect(), rules.sequences());
    this.rules = rules;
    this.inboxBody = inboxBody;
  }

  /**
   * Writes a row that an action has changed. If the group ends, its held messages become dead
   * letters.
   *
   * @param author who has acted; empty to keep the author and time of the last change
   */
  public static void change(
      Handle handle, GroupKey key, MessageGroup next, Optional<String> author) {
    if (next.state() == GroupState.ENDED && author.isPresent()) {
      HELD.deadLetterRemaining(handle, key)
          .forEach(position -> INBOX.settleDead(handle, key, position, Fate.REJECTED));
    }
    GROUPS.update(handle, new MessageGroups.Row(key, next), author);
  }

  /** Writes a row that this worker has changed, and reports a new state after the commit. */
  void change(Handle handle, GroupKey key, MessageGroup before, MessageGroup next) {
    if (next.state() != before.state()) {
      change(handle, key, next, WORKER);
      report(handle, it -> it.groupChanged(key, before.state(), next.state(), next.reason()));
    } else if (!next.equals(before)) {
      change(handle, key, next, Optional.empty());
    }
  }

  /**
   * Writes the decision about a message.
   *
   * @param attempt the number of the attempt that applies the message, if one does
   */
  void write(
      Handle handle,
      IncomingMessage incoming,
      MessageGroup before,
      Decision decision,
      int attempt) {
    Outcome.Settled outcome = decision.outcome();
    if (!decision.runsHandler()) {
      SettledOffsets.record(handle, incoming.key().consumerGroup(), incoming.raw());
    }
    decision
        .overtaking()
        .ifPresent(explanation -> {
          HISTORY.record(handle, incoming, GroupEvent.REORDERED, "", 0, explanation);
          report(handle, it -> it.reordered(incoming.message(), explanation));
        });
    switch (outcome) {
      case Outcome.Held(Reason reason) -> hold(handle, List.of(incoming), before, reason);
      case Outcome.Parked(_, Reason reason) -> {
        handle.afterCommit(() -> scope.faults().passed(Step.PARKED));
        keep(handle, incoming, decision, HeldStatus.HELD, reason);
      }
      case Outcome.DeadLettered(_, Reason reason, _) ->
          keep(handle, incoming, decision, HeldStatus.DEAD, reason);
      default ->
          incoming
              .heldPosition()
              .ifPresent(position -> HELD.remove(handle, incoming.key(), position));
    }
    if (outcome instanceof Outcome.Duplicate) {
      recordDuplicates(handle, List.of(incoming), decision.note(), decision.difference());
    }
    if (decision.entersInbox()) {
      // Only a message that was applied or ignored may lose its body (worker/design.md, G5).
      boolean isDone = decision.runsHandler() || outcome.fate() == Fate.IGNORED;
      int attempts = decision.runsHandler() ? attempt : decision.attempts();
      INBOX.settle(
          handle, isDone ? incoming.storedAs(inboxBody) : incoming, outcome.fate(), attempts);
      if (decision.runsHandler() && new Digests().hasAny(handle, List.of(incoming))) {
        // The group's lock does not cover a copy in another group. The retry finds its digest.
        throw new EnvironmentException("another copy of the event was settled meanwhile");
      }
    }
    if (outcome instanceof Outcome.Parked || (decision.entersInbox() && !decision.runsHandler())) {
      new Attempts(incoming).delete(handle);
    }
    if (outcome instanceof Outcome.Parked && incoming.isHeld() && !before.isActive()) {
      change(handle, incoming.key(), decision.next(), WORKER); // A redrive has parked it again.
    } else {
      change(handle, incoming.key(), before, decision.next());
    }
  }

  /** Records and reports duplicates that have arrived in the same way, and differ alike. */
  void recordDuplicates(
      Handle handle, List<IncomingMessage> messages, String note, Optional<String> difference) {
    HISTORY.recordDuplicates(handle, messages, note, difference.orElse(""));
    for (IncomingMessage incoming : messages) {
      if (difference.isPresent()) {
        report(handle, it -> it.duplicateDiffers(incoming.message(), difference.get()));
      } else if (note.equals(Decision.SENT_AGAIN)) {
        report(handle, it -> it.resent(incoming.message()));
      }
    }
  }

  /** Holds delivered messages of one topic, given the rows of their groups before and after. */
  void holdAll(
      Handle handle,
      List<IncomingMessage> messages,
      Reason reason,
      Map<String, MessageGroup> before,
      Map<String, MessageGroup> after) {
    SettledOffsets.recordAll(
        handle,
        messages.getFirst().key().consumerGroup(),
        messages.stream().map(IncomingMessage::raw).toList());
    messages.stream()
        .collect(groupingBy(IncomingMessage::key))
        .forEach((key, ofGroup) -> {
          MessageGroup group = requireNonNull(before.get(key.name()));
          hold(handle, ofGroup, group, reason);
          change(handle, key, group, requireNonNull(after.get(key.name())));
        });
  }

  private void hold(
      Handle handle, List<IncomingMessage> ofGroup, MessageGroup group, Reason reason) {
    GroupKey key = ofGroup.getFirst().key();
    if (group.state() == GroupState.PARKED
        && rules.sequences().ignoresNumbers()
        && new HeldKeys().numbersRepeat(handle, key, group.lastSequence())) {
      new HeldKeys().orderByArrival(handle, key);
    } else if (group.heldCount() > 0 && !rules.sequences().isConsecutive()) {
      // Messages that were held while --sequence-rule was still "consecutive" must stop waiting
      // for missing numbers, or these messages would overtake them.
      new HeldKeys().stopWaitingForGaps(handle, key);
    }
    int attempts = 0;
    for (IncomingMessage message : ofGroup) {
      Attempts.Recorded tried = new Attempts(message).read(handle);
      if (!tried.equals(Attempts.Recorded.NONE)) {
        new Attempts(message).delete(handle); // A held message has them in its own row.
      }
      attempts = tried.started();
      HELD.store(handle, message, HeldStatus.HELD, reason, attempts, tried.lastError());
      handle.afterCommit(() -> scope.faults().passed(Step.HELD));
    }
    HISTORY.recordHeld(handle, ofGroup, reason, attempts);
  }

  /** Stores a message that was given up, as the head of its parked group or as a dead letter. */
  private void keep(
      Handle handle, IncomingMessage message, Decision decision, HeldStatus status, Reason reason) {
    GroupEvent event = status == HeldStatus.HELD ? GroupEvent.PARKED : GroupEvent.DEAD_LETTERED;
    int attempts = decision.attempts();
    String error = decision.note();
    HELD.store(handle, message, status, reason, attempts, Optional.of(error));
    HISTORY.record(
        handle,
        message,
        reason == Reason.CONFLICT ? GroupEvent.CONFLICT : event,
        reason.label(),
        attempts,
        error);
    report(
        handle,
        it -> it.givenUp(message.decoded(), decision.outcome().fate(), reason, attempts, error));
  }

  /**
   * Locks the group of a delivered message and records the message as applied, if it is new and
   * next in an open group. After false, the caller must roll back.
   */
  boolean enterIfNext(Handle handle, Attempt attempt) {
    IncomingMessage message = attempt.incoming().storedAs(inboxBody);
    return fastPath.tryRecord(handle, message, attempt.number())
        && INBOX.findUnderOtherKeys(handle, List.of(message)).isEmpty();
  }

  /** Writes the groups of a batch. Returns false if another transaction has created one. */
  boolean tryAdvance(
      Handle handle, Map<String, MessageGroup> locked, Map<GroupKey, MessageGroup> advanced) {
    List<MessageGroups.Row> created = new ArrayList<>();
    List<MessageGroups.Row> changed = new ArrayList<>();
    advanced.forEach((key, row) ->
        (locked.containsKey(key.name()) ? changed : created).add(new MessageGroups.Row(key, row)));
    if (!GROUPS.createAll(handle, scope.dialect(), created)) {
      return false;
    }
    GROUPS.advanceAll(handle, scope.dialect(), changed);
    return true;
  }

  private void report(Handle handle, Consumer<ProcessListener> event) {
    handle.afterCommit(() -> scope.report(event));
  }
}
