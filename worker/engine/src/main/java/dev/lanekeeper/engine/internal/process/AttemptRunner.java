package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.process.effect.ClaimedEffectException;
import dev.lanekeeper.engine.internal.process.effect.EffectRecords;
import dev.lanekeeper.engine.internal.process.effect.HandlerCode;
import dev.lanekeeper.engine.internal.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.internal.store.FastPath;
import dev.lanekeeper.engine.internal.store.InboxBody;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
import dev.lanekeeper.engine.internal.trace.MessageTraces;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Makes one attempt on a delivered, held or dead-lettered message. The handler's external effect (a
 * call to another service), if any, comes first, without a transaction. Then one transaction locks
 * the group's row, checks that the message is new and next in its group, writes the inbox row and
 * runs the handler. Failures of the message or the database are returned as an {@link Outcome}.
 * Thread-safe.
 */
final class AttemptRunner {
  private final Jdbi jdbi;
  private final LockedGroups groups;
  private final FastPath fastPath;
  private final InboxBody inboxBody;
  private final HandlerInvoker handler;
  private final EffectRecords effects;
  private final AttemptRecorder attempts;
  private final FailureHandler failures;
  private final PartialCommits partialCommits;
  private final Listeners<ProcessListener> listeners;
  private final @Nullable AttemptSpans spans;
  private final FaultPoints faults;

  AttemptRunner(
      Jdbi jdbi,
      LockedGroups groups,
      FastPath fastPath,
      InboxBody inboxBody,
      HandlerInvoker handler,
      EffectRecords effects,
      AttemptRecorder attempts,
      FailureHandler failures,
      PartialCommits partialCommits,
      Listeners<ProcessListener> listeners,
      MessageTraces traces,
      FaultPoints faults) {
    this.jdbi = jdbi;
    this.groups = groups;
    this.fastPath = fastPath;
    this.inboxBody = inboxBody;
    this.handler = handler;
    this.effects = effects;
    this.attempts = attempts;
    this.failures = failures;
    this.partialCommits = partialCommits;
    this.listeners = listeners;
    this.spans = traces.isEnabled() ? new AttemptSpans(traces) : null;
    this.faults = faults;
  }

  /** Makes an attempt. If it commits the message's fate, notifies the worker's listeners. */
  Outcome run(Candidate message, ProcessingState state) {
    Outcome outcome =
        spans == null
            ? attempt(message, state)
            : spans.around(() -> attempt(message, state), message.incoming().raw(), state);
    if (outcome instanceof Outcome.TryAgain again && message.getsOneAttempt()) {
      // A redrive makes only one attempt, so no retry will record the result of a completed
      // external call. Record it now.
      effects.recordResult(state.unrecordedEffect(), again.cause());
    }
    if (outcome instanceof Outcome.Settled settled) {
      faults.passed(message.settledStep());
      failures.settled();
      listeners.notifyListeners(
          listener -> listener.settled(message.incoming().raw(), state.currentAttempt(), settled));
      if (settled instanceof Outcome.Duplicate duplicate) {
        duplicate
            .result()
            .ifPresent(result -> handler.notifyRepeated(message.incoming().message(), result));
      }
    }
    return outcome;
  }

  private Outcome attempt(Candidate message, ProcessingState state) {
    if (message.problem().isPresent()) {
      return giveUp(message, state, Reason.REJECTED, 0, message.problem().get());
    }
    try {
      return partialCommits
          .resolve(message.incoming().key(), state)
          .or(() -> record(message, state))
          .orElseGet(() -> attemptRecorded(message, state));
    } catch (BehindDeferredException behind) {
      return new Outcome.BehindDeferred();
    } catch (RuntimeException unavailable) {
      return failures.retryAfterInternalFailure(message, state, unavailable);
    } finally {
      attempts.ended(state);
    }
  }

  /**
   * Records the start of the attempt in the database if the message is held or may have been
   * attempted before, so that the attempt counts even if the worker crashes. Returns an outcome if
   * the handler must not run.
   */
  private Optional<Outcome> record(Candidate message, ProcessingState state) {
    // A message of an ignored type gets its fate here, so that it never reaches the handler.
    if (!state.needsRecord(message.incoming()) && !message.incoming().decoded().isIgnored()) {
      return Optional.empty();
    }
    return groups.inTransaction(
        message,
        (handle, group) ->
            settleUnlessNext(handle, group, message, state)
                .or(() -> attempts.start(handle, message, group, state)));
  }

  private Outcome attemptRecorded(Candidate message, ProcessingState state) {
    int number = state.recorded().map(ProcessingState.RecordedAttempt::number).orElse(1);
    state.begin(number);
    try {
      state.throwIfTimedOut();
      return apply(message, state);
    } catch (BehindDeferredException behind) {
      attempts.release(state, behind);
      effects.recordResult(state.unrecordedEffect(), behind);
      return new Outcome.BehindDeferred();
    } catch (LostLeaseException lost) {
      attempts.release(state, lost);
      attempts.handBack(state);
      return new Outcome.Unprocessed();
    } catch (Exception failure) {
      if (failure instanceof ClaimedEffectException) {
        state.forgetEffect();
      }
      FailureHandler.Decision decision = failures.decide(message, state, failure);
      return switch (decision.action()) {
        case WAIT -> {
          attempts.release(state, failure);
          yield new Outcome.TryAgain(decision.delay(), failure);
        }
        case RETRY -> {
          attempts.fail(message, number, decision.cause());
          yield new Outcome.TryAgain(decision.delay(), failure);
        }
        case GIVE_UP -> giveUp(message, state, decision.reason(), number, decision.cause());
      };
    }
  }

  /**
   * Applies a message if it is new and next in its group. Otherwise gives it another fate, such as
   * duplicate or held.
   *
   * @throws Exception what the handler or the database threw
   */
  Outcome apply(Candidate message, ProcessingState state) throws Exception {
    Optional<Outcome> settled = HandlerCode.guarded(() -> handler.performEffect(message, state));
    if (settled.isPresent()) {
      return settled.get();
    }
    try {
      boolean applied =
          !message.incoming().isHeld()
              && state.mayTakeFastPath()
              && MessageTransaction.call(
                  jdbi, transaction -> fastPath(transaction, message, state));
      return applied
          ? new Outcome.Applied(false)
          : MessageTransaction.call(jdbi, transaction -> slowPath(transaction, message, state));
    } catch (Exception failure) {
      return partialCommits.resolve(message.incoming().key(), state).orElseThrow(() -> failure);
    }
  }

  private boolean fastPath(MessageTransaction transaction, Candidate message, ProcessingState state)
      throws Exception {
    if (!fastPath.tryRecord(
        transaction.handle(), inboxBody.of(message.incoming()), state.currentAttempt())) {
      transaction.setRollbackOnly();
      return false;
    }
    handler.handle(
        transaction, List.of(new Attempt(message.incoming(), state, state.currentAttempt())));
    return true;
  }

  private Outcome slowPath(MessageTransaction transaction, Candidate message, ProcessingState state)
      throws Exception {
    Handle handle = transaction.handle();
    MessageGroup group = groups.lock(handle, message);
    Optional<Outcome> settled = settleUnlessNext(handle, group, message, state);
    if (settled.isPresent()) {
      return settled.get();
    }
    Outcome applied = message.apply(handle, group, state.currentAttempt());
    handler.handle(
        transaction, List.of(new Attempt(message.incoming(), state, state.currentAttempt())));
    return applied;
  }

  private Optional<Outcome> settleUnlessNext(
      Handle handle, MessageGroup group, Candidate message, ProcessingState state) {
    Optional<Outcome> settled = message.settleUnlessNext(handle, group);
    if (settled.isPresent()) {
      // An external effect that has happened must be recorded even if its message is not applied.
      effects.recordResult(handle, state.effect());
    }
    return settled;
  }

  private Outcome giveUp(
      Candidate message, ProcessingState state, Reason reason, int attempts, Throwable failure) {
    try {
      return groups.inTransaction(
          message,
          (handle, group) -> {
            effects.recordResult(handle, state.effect());
            return message
                .settleUnlessNext(handle, group)
                .orElseGet(
                    () ->
                        message.giveUp(
                            handle,
                            group,
                            effects.reason(handle, message.incoming(), reason),
                            attempts,
                            ErrorText.of(failure)));
          });
    } catch (BehindDeferredException behind) {
      return new Outcome.BehindDeferred();
    } catch (RuntimeException unavailable) {
      unavailable.addSuppressed(failure);
      return failures.retryAfterInternalFailure(message, state, unavailable);
    }
  }
}
