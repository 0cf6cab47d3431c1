package dev.lanekeeper.core.process;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.effect.Effect;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.Effects;
import dev.lanekeeper.core.store.group.GroupHistory;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.held.SendOrder;
import dev.lanekeeper.core.store.inbox.Attempts;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.core.store.inbox.KnownMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;

/**
 * The general way to find out whether a message is next in its group. It locks the group's row,
 * reads what is recorded, and lets the {@link GroupRules} decide. A message that is not next gets
 * its fate in the same transaction. Thread-safe.
 */
record GroupOrder(
    ProcessingScope scope, GroupRules rules, GroupStore store, FailureRun failureRun) {

  private static final MessageGroups GROUPS = new MessageGroups();
  private static final Inbox INBOX = new Inbox();
  private static final HeldMessages HELD = new HeldMessages();
  private static final DeferredMessages DEFERRED = new DeferredMessages();

  /** A message that is next in its locked group. Valid until the transaction ends. */
  final class NextMessage {
    private final Handle handle;
    private final Attempt attempt;
    private final MessageGroup group;
    private final Decision decision;
    private final Optional<KnownMessage> replaced;

    private NextMessage(
        Handle handle,
        Attempt attempt,
        MessageGroup group,
        Decision decision,
        Optional<KnownMessage> replaced) {
      this.handle = handle;
      this.attempt = attempt;
      this.group = group;
      this.decision = decision;
      this.replaced = replaced;
    }

    Handle handle() {
      return handle;
    }

    /** Records the message as applied. Its handler must run in this transaction. */
    Outcome apply() {
      IncomingMessage message = attempt.incoming();
      Source source = attempt.envelope().source();
      if (source instanceof Source.DeadLetter letter) {
        String consumerGroup = message.key().consumerGroup();
        replaced.ifPresent(row -> {
          new GroupHistory().keepFate(handle, consumerGroup, row.dedupKey());
          INBOX.delete(handle, consumerGroup, row.dedupKey());
        });
        letter.onApplied().accept(handle);
      } else if (source instanceof Source.Stored stored
          && GroupRules.hasParked(stored.row().message())) {
        // The operator's decision to apply it out of order covers the other overtaken messages.
        group.origin().ifPresent(newest -> HELD.markOvertaken(handle, message.key(), newest));
        new SendOrder().sortHeld(handle, message.key(), stored.row().position());
      }
      store.write(handle, message, group, decision, attempt.number());
      updateReason(handle, attempt, decision.next());
      return decision.outcome();
    }

    /**
     * Settles the message without applying it.
     *
     * @param attempts how often its handler was started
     * @param mayRecover whether a bad release can be the cause
     */
    Outcome giveUp(Reason cause, int attempts, String error, boolean mayRecover) {
      IncomingMessage incoming = attempt.incoming();
      // If the outcome of the message's call is unknown, an operator must resolve that first.
      boolean hasOpenEffect =
          (cause == Reason.ATTEMPTS || cause == Reason.REJECTED)
              && new Effects()
                  .find(handle, EffectKey.of(incoming.message()))
                  .filter(Effect::isOpen)
                  .isPresent();
      Reason reason = hasOpenEffect ? Reason.UNKNOWN_EFFECT : cause;
      Decision givenUp = rules.giveUp(rules.start(group, incoming), incoming, reason, error, false);
      Outcome outcome = write(handle, attempt, group, givenUp.after(attempts));
      if (outcome instanceof Outcome.Parked) {
        if (mayRecover && group.isActive()) {
          failureRun.parked(handle, attempt.key());
        } else if (!mayRecover
            && !group.isActive()
            && (reason == Reason.REJECTED || cause == Reason.UNKNOWN_EFFECT)) {
          new RedriveSchedule().endRecovery(handle, attempt.key());
        }
      }
      return outcome;
    }
  }

  /**
   * Locks the message's group. If the message is next, runs the action and returns its result.
   * Otherwise settles the message, unless another process has done so, and ends the attempt.
   *
   * @throws BehindDeferredException if deferred messages precede the message
   */
  StepResult ifNext(Handle handle, Attempt attempt, Function<NextMessage, StepResult> action) {
    MessageGroup group = lock(handle, attempt);
    // A replay replaces the dead letter's fate in the inbox, unless its event is applied.
    Optional<KnownMessage> replaced =
        attempt.envelope().source() instanceof Source.DeadLetter
            ? INBOX.find(handle, attempt.incoming())
            : Optional.empty();
    if (!isStillWaiting(handle, attempt, group)
        || replaced.filter(it -> it.fate() == Fate.APPLIED).isPresent()) {
      if (attempt.envelope().lease().isDeferred()) {
        deleteRecordedAttempts(handle, attempt);
      }
      return new StepResult.End(new Outcome.Unprocessed());
    }
    Decision decision = decide(handle, attempt.envelope().source(), attempt.incoming(), group);
    return decision.runsHandler()
        ? action.apply(new NextMessage(handle, attempt, group, decision, replaced))
        : new StepResult.End(write(handle, attempt, group, decision));
  }

  /** Does the same as {@link #ifNext}, with an action that always settles the message. */
  Outcome settle(Handle handle, Attempt attempt, Function<NextMessage, Outcome> action) {
    return ((StepResult.End) ifNext(handle, attempt, action.andThen(StepResult.End::new)))
        .outcome();
  }

  /**
   * Holds delivered messages, if each would be held alone, and all for the same reason. Otherwise
   * writes nothing.
   *
   * @param batch messages in the order of each group, with no deferred one before them
   * @param groups their locked groups, by name
   */
  Optional<Outcome> holdAll(Handle handle, List<Attempt> batch, Map<String, MessageGroup> groups) {
    Map<String, MessageGroup> next = new HashMap<>(groups);
    Set<DedupKey> keys = new HashSet<>();
    Outcome.Held held = null;
    for (Attempt attempt : batch) {
      String name = attempt.key().name();
      Decision decision =
          decide(
              handle,
              attempt.envelope().source(),
              attempt.incoming(),
              requireNonNull(next.get(name)));
      if (!(decision.outcome() instanceof Outcome.Held own)
          || (held != null && !held.equals(own))
          || !keys.add(attempt.incoming().dedupKey())) {
        return Optional.empty();
      }
      held = own;
      next.put(name, decision.next());
    }
    store.holdAll(
        handle,
        batch.stream().map(Attempt::incoming).toList(),
        requireNonNull(held).reason(),
        groups,
        next);
    removeDeferred(handle, batch);
    return Optional.of(held);
  }

  private MessageGroup lock(Handle handle, Attempt attempt) {
    long position = attempt.incoming().deferredPosition();
    Optional<MessageGroup> group = GROUPS.lockIfFirst(handle, attempt.key(), position);
    if (group.isPresent()) {
      scope.faults().passed(Step.GROUP_LOCKED);
      return group.get();
    }
    if (attempt.incoming().deferredPosition() == position) {
      throw new BehindDeferredException();
    }
    // The message was deferred meanwhile, so its own row may have been taken for a predecessor.
    return lock(handle, attempt);
  }

  /** Returns whether a message that was read from the database is still there, and unchanged. */
  private boolean isStillWaiting(Handle handle, Attempt attempt, MessageGroup group) {
    Source source = attempt.envelope().source();
    GroupKey key = attempt.key();
    if (source instanceof Source.DeadLetter letter) {
      return HELD.isDead(handle, key, letter.row().position());
    }
    if (source instanceof Source.Stored stored) {
      return (source instanceof Source.Held ? group.isActive() : group.state() == GroupState.PARKED)
          && HELD.next(handle, key, group.lastSequence())
              .filter(now -> now.isSameAs(stored.row()))
              // Of two concurrent redrives, only one makes an attempt.
              .filter(now ->
                  source instanceof Source.Held
                      || now.message().attempts() == attempt.recordedNumber(stored.row()))
              .isPresent();
    }
    MessageLease lease = attempt.envelope().lease();
    return !lease.isDeferred() || DEFERRED.contains(handle, key, lease.copy().orElseThrow());
  }

  /** Reads what is recorded about a message, and decides about it. */
  Decision decide(Handle handle, Source source, IncomingMessage message, MessageGroup row) {
    if (source instanceof Source.DeadLetter) {
      return new Decision(new Outcome.Applied(false), row, true, "");
    }
    MessageGroup group = rules.start(row, message);
    Optional<KnownMessage> settled = INBOX.find(handle, message);
    if (settled.isEmpty() && rules.mayBeTaken(group, message)) {
      settled = INBOX.findBySequence(handle, message.key(), message.sequence().orElseThrow());
    }
    if (source instanceof Source.Stored stored) {
      return rules.resume(group, message, stored, new GroupRules.Known(settled, List.of()));
    }
    List<KnownMessage> copies =
        HELD.find(handle, message.key(), message.dedupKey()).stream()
            .map(KnownMessage::held)
            .toList();
    return rules.arrive(group, message, new GroupRules.Known(settled, copies));
  }

  private Outcome write(Handle handle, Attempt attempt, MessageGroup group, Decision decision) {
    store.write(handle, attempt.incoming(), group, decision, 0);
    updateReason(handle, attempt, decision.next());
    if (decision.outcome() instanceof Outcome.Duplicate) {
      deleteRecordedAttempts(handle, attempt);
    }
    removeDeferred(handle, List.of(attempt));
    return decision.outcome();
  }

  /**
   * Deletes the attempts of a message that another worker has settled. That worker may not have
   * known of them.
   */
  private static void deleteRecordedAttempts(Handle handle, Attempt attempt) {
    if (attempt.envelope().isSuspect()) {
      new Attempts(attempt.incoming()).delete(handle);
    }
  }

  /** Replaces a group's reason once a redrive has processed the messages that parked it. */
  void updateReason(Handle handle, Attempt attempt, MessageGroup group) {
    String reason = group.reason().orElse("");
    if (attempt.envelope().source() instanceof Source.Redrive
        && group.state() == GroupState.PARKED
        && !reason.equals(BlockedGroup.UNFINISHED_REDRIVE)
        && !HELD.hasReason(handle, attempt.key(), reason)) {
      GroupStore.change(
          handle, attempt.key(), group.park(BlockedGroup.UNFINISHED_REDRIVE), Optional.empty());
    }
  }

  /** Deletes the rows of those messages that are deferred. */
  static void removeDeferred(Handle handle, List<Attempt> batch) {
    List<Map.Entry<GroupKey, DeferredCopy>> rows = new ArrayList<>();
    batch.forEach(
        it -> it.envelope().lease().copy().ifPresent(copy -> rows.add(Map.entry(it.key(), copy))));
    new DeferredMessages().remove(handle, rows);
  }
}
