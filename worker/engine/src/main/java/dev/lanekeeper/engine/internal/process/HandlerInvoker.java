package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.internal.EventIds;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.process.effect.ClaimedEffectException;
import dev.lanekeeper.engine.internal.process.effect.EffectCaller;
import dev.lanekeeper.engine.internal.process.effect.EffectCaller.ClaimAttempt;
import dev.lanekeeper.engine.internal.process.effect.EffectResult;
import dev.lanekeeper.engine.internal.process.effect.HandlerCode;
import dev.lanekeeper.engine.internal.process.effect.HandlerResults;
import dev.lanekeeper.engine.internal.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.internal.store.Attempts;
import dev.lanekeeper.engine.internal.store.DeferredMessages;
import dev.lanekeeper.engine.internal.store.Inbox;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.TransactionCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Invokes the handler: first for the message's effect (a call to an external service), if it has
 * one, and then for the work in the message's transaction. Thread-safe.
 */
final class HandlerInvoker {
  private final Inbox inbox = new Inbox();
  private final DeferredMessages deferred = new DeferredMessages();
  private final LockedGroups groups;
  private final HandlerWatchdog watchdog;
  private final MessageHandler handler;
  private final EffectCaller effects;
  private final TransactionCheck check;
  private final PartialCommits partialCommits;
  private final Listeners<ProcessListener> listeners;
  private final FaultPoints faults;

  HandlerInvoker(
      LockedGroups groups,
      HandlerWatchdog watchdog,
      MessageHandler handler,
      EffectCaller effects,
      TransactionCheck check,
      PartialCommits partialCommits,
      Listeners<ProcessListener> listeners,
      FaultPoints faults) {
    this.groups = groups;
    this.watchdog = watchdog;
    this.handler = handler;
    this.effects = effects;
    this.check = check;
    this.partialCommits = partialCommits;
    this.listeners = listeners;
    this.faults = faults;
  }

  /**
   * Performs the message's effect. First commits a claim, which reserves the call for this process,
   * and then calls the external service without a transaction. Does nothing if the message has no
   * effect, or if an earlier attempt of this process has made the call.
   *
   * @return the outcome if the message is not next in its group; otherwise empty
   * @throws Exception what the handler threw
   */
  Optional<Outcome> performEffect(Candidate candidate, ProcessingState state) throws Exception {
    Message message = candidate.incoming().message().withAttempt(state.currentAttempt());
    if (state.effect().isPresent() || !effects.hasEffect(message)) {
      return Optional.empty();
    }
    requireOwnGroup(message);
    AtomicReference<@Nullable ClaimAttempt> claimed = new AtomicReference<>();
    Optional<Outcome> settled =
        groups.inTransaction(
            candidate,
            (handle, group) -> {
              Optional<Outcome> other = candidate.settleUnlessNext(handle, group);
              if (other.isEmpty()) {
                state.requireLease();
                claimed.set(effects.claim(handle, message));
              }
              return other;
            });
    ClaimAttempt claim = claimed.get();
    if (claim != null) {
      state.markHandlerStarted();
      HandlerSlot slot = state.slot();
      Duration callTime = effects.claimDuration(message);
      slot.releaseConnection();
      try {
        state.effectHappened(
            watchdog.watch(
                new Attempt(candidate.incoming(), state, state.currentAttempt()),
                Optional.of(callTime),
                failure -> {},
                () ->
                    effects.perform(
                        message, claim, again -> ifStillNext(candidate, state, again))));
      } finally {
        slot.acquireConnection();
      }
    }
    return settled;
  }

  private OptionalLong ifStillNext(
      Candidate message, ProcessingState state, EffectCaller.Claim claim) {
    return groups.inTransaction(
        message,
        (handle, group) -> {
          if (message.settleUnlessNext(handle, group).isPresent()) {
            // The message is no longer next in its group. Throwing rolls this transaction back, and
            // the next attempt decides the message's fate.
            throw ClaimedEffectException.changed();
          }
          state.requireLease();
          return claim.execute(handle);
        });
  }

  /**
   * Runs the handler for messages whose inbox rows are written, and verifies that the handler has
   * left the transaction intact. For a message with an effect, passes the result of the external
   * call to the handler.
   *
   * @throws Exception what the handler threw, or why the transaction cannot commit
   */
  void handle(MessageTransaction transaction, List<Attempt> attempts) throws Exception {
    Consumer<Throwable> onUnverified = failure -> partialCommits.suspect(attempts, failure);
    Consumer<Throwable> abort =
        failure -> {
          transaction.abort();
          onUnverified.accept(failure);
        };
    // A framework's before-commit actions can send too, so ids stay derived until the end.
    transaction.onEnd(EventIds::clear);
    transaction.runHandlers(
        check,
        attempts.get(0).message(),
        handle -> {
          for (Attempt attempt : attempts) {
            try {
              EventIds.deriveFrom(attempt.message().message(), attempt.message().fingerprint());
              handle(handle, attempt, abort);
            } catch (Exception failure) {
              attempt.state().excludeFromSharing();
              throw failure;
            }
          }
          if (attempts.size() > 1) {
            EventIds.clear(); // Later sends could belong to any of the messages.
          }
          // Delete the rows of deferred messages last, so that they are not locked while handlers
          // run.
          attempts.forEach(attempt -> removeDeferredCopy(handle, attempt));
        },
        onUnverified);
  }

  private void removeDeferredCopy(Handle handle, Attempt attempt) {
    attempt
        .state()
        .deferredCopy()
        .ifPresent(copy -> deferred.remove(handle, attempt.message().key(), copy));
  }

  private void handle(Handle handle, Attempt attempt, Consumer<Throwable> abort) throws Exception {
    IncomingMessage incoming = attempt.message();
    ProcessingState state = attempt.state();
    faults.passed(Step.INBOX_WRITTEN);
    Message message = incoming.message().withAttempt(state.currentAttempt());
    Optional<EffectResult> effect = state.effect();
    if (effect.isEmpty()) {
      state.requireLease();
    }
    state.markHandlerStarted();
    Callable<Optional<String>> code =
        () ->
            effect.isPresent()
                ? effects.settle(handle, message, effect.get())
                : apply(handle, message);
    Optional<String> result =
        watchdog.watch(attempt, Optional.empty(), abort, () -> HandlerCode.guarded(code));

    faults.passed(Step.HANDLER_RAN);
    if (result.isPresent()) {
      inbox.storeResult(handle, message, storable(result.get()));
    }
    // The message is applied, so delete the database row that counts its attempts. To save a
    // statement, do so only if the row can exist: the attempt was counted in advance, or the
    // message has an effect, which another worker may have attempted.
    if (state.recorded().isPresent() || effect.isPresent()) {
      new Attempts(message).delete(handle);
    }
  }

  private Optional<String> apply(Handle handle, Message message) throws Exception {
    if (effects.hasEffect(message)) {
      // The external call was skipped, because the message was not next in its group at that time.
      // Retry, so that the call is made before the message is applied.
      throw ClaimedEffectException.changed();
    }
    requireOwnGroup(message);
    return HandlerCode.timed(listeners, () -> handler.handle(message, handle));
  }

  /**
   * Checks that the message group set by the producer equals the one that the handler derives from
   * the message.
   *
   * @throws MisroutedMessageException if they differ
   */
  private void requireOwnGroup(Message message) {
    Optional<String> owner = handler.messageGroupOf(message);
    if (owner.isPresent() && !owner.get().equals(message.messageGroup())) {
      throw new MisroutedMessageException(message, owner.get());
    }
  }

  private static String storable(String result) {
    HandlerResults.problem(result)
        .ifPresent(
            problem -> {
              throw new IllegalStateException(problem);
            });
    return result;
  }

  /**
   * Passes the stored result of a duplicate to the handler, outside a transaction. If the handler
   * throws, the failure is reported to each {@link ProcessListener}, and processing continues.
   */
  void notifyRepeated(Message message, String result) {
    try {
      HandlerCode.guarded(
          () -> {
            handler.repeated(message, result);
            return true;
          });
    } catch (Exception failure) {
      listeners.notifyListeners(listener -> listener.duplicateCallbackFailed(message, failure));
    }
  }
}
