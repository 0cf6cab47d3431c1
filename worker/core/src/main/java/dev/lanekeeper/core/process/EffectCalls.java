package dev.lanekeeper.core.process;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.effect.CallTimeouts;
import dev.lanekeeper.core.process.effect.ClaimRenewals;
import dev.lanekeeper.core.process.effect.ClaimedEffectException;
import dev.lanekeeper.core.process.effect.EffectOutcome;
import dev.lanekeeper.core.process.effect.EffectResult;
import dev.lanekeeper.core.process.effect.HandlerResults;
import dev.lanekeeper.core.process.effect.UnknownEffectException;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.effect.CallClaims;
import dev.lanekeeper.core.store.effect.ClaimResult;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.Effects;
import dev.lanekeeper.core.store.held.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;

/**
 * Performs effects, which are a handler's calls to external services. Thread-safe.
 *
 * <p>First, this process commits a <em>claim</em>: the exclusive, time-limited right to make the
 * call. It then makes the call without a transaction or lock. Finally, it writes the result in the
 * transaction that settles the message. Claims are numbered (their <em>epoch</em>), so that a
 * result is rejected if its claim was lost. See worker/docs/handlers.md.
 *
 * @param owner the name of this process, as shown to operators
 */
record EffectCalls(
    ProcessingScope scope,
    MessageHandler handler,
    OnUnknownEffect onUnknown,
    String owner,
    GroupOrder order,
    HandlerWatchdog watchdog,
    ClaimRenewals renewals,
    PendingWrites pendingWrites) {

  /** The extra time that a claim allows for starting the call and recording its result. */
  static final Duration MARGIN = Duration.ofSeconds(5);

  private static final Effects EFFECTS = new Effects();
  private static final FailureClassifier CLASSIFIER = new FailureClassifier();

  /** The result of claiming, and a moment before the claim began, by {@link System#nanoTime}. */
  private record Claim(ClaimResult result, long at) {}

  /** Returns whether the message has an effect, or the handler fails to say so. */
  boolean mayHaveEffect(Attempt attempt) {
    try {
      return handler instanceof EffectHandler && hasEffect(attempt.forHandler());
    } catch (Exception failure) {
      return true; // The failure is reported when the message is processed alone.
    }
  }

  /** Returns whether the message needs nothing but its call, if it is next. */
  boolean isPlainCall(Attempt attempt) {
    Message message = attempt.forHandler();
    try {
      return !attempt.needsPreparation()
          && hasEffect(message)
          && HandlerCode.guarded(() -> handler.messageGroupOf(message))
              .map(message.messageGroup()::equals)
              .orElse(true);
    } catch (Exception failure) {
      return false; // The failure is reported when the message is processed alone.
    }
  }

  private boolean hasEffect(Message message) throws Exception {
    return handler instanceof EffectHandler effects
        && HandlerCode.guarded(() -> effects.hasEffect(message));
  }

  /**
   * Performs the message's effect, if it has one, or finds that it has happened.
   *
   * @return the end of the attempt if the message is not next in its group
   * @throws ClaimedEffectException if another process has an unexpired claim
   * @throws UnknownEffectException if the outcome is unknown and an operator must resolve it
   * @throws Exception the handler's exception, after the outcome of the call has been recorded
   */
  StepResult perform(Attempt attempt, HandlerThread thread) throws Exception {
    Message message = attempt.forHandler();
    return attempt.effect().isEmpty() && hasEffect(message)
        ? HandlerCode.guarded(() -> claimAndCall(attempt, message, thread))
        : StepResult.PROCEED;
  }

  private StepResult claimAndCall(Attempt attempt, Message message, HandlerThread thread)
      throws Exception {
    MisroutedMessageException.requireOwnGroup(handler, message);
    Duration duration = claimDuration(message);
    boolean isFailureInDoubt = wasParkedForItsBody(attempt) && !isSurelyRepeatable(message);
    List<Claim> claimed = new ArrayList<>();
    Function<GroupOrder.NextMessage, StepResult> claim =
        next -> {
          attempt.requireLease();
          if (isFailureInDoubt) {
            EFFECTS.markFailureUnknown(next.handle(), EffectKey.of(message));
          }
          long at = scope.nanoTime().getAsLong();
          claimed.add(new Claim(EFFECTS.tryClaim(next.handle(), message, owner, duration), at));
          return StepResult.PROCEED;
        };
    StepResult result =
        MessageTransaction.call(scope.jdbi(), it -> order.ifNext(it.handle(), attempt, claim));
    if (result instanceof StepResult.Proceed) {
      thread.slot().releaseConnection();
      try {
        watchCall(attempt, claimed.getFirst(), thread);
      } finally {
        thread.slot().acquireConnection();
      }
    }
    return result;
  }

  /**
   * Returns whether a held message was rejected because the handler could not read its body.
   * Version 0.8.0 recorded every such call as failed, although it may have had its effect.
   */
  private static boolean wasParkedForItsBody(Attempt attempt) {
    return attempt.envelope().source() instanceof Source.Stored stored
        && !(stored instanceof Source.DeadLetter)
        && stored.row().message().reason() == Reason.REJECTED
        && stored.row().message().lastError().filter(ErrorText::isUnexpectedBody).isPresent();
  }

  /** Makes a call that {@link CallClaims} has claimed. */
  void callClaimed(Attempt attempt, long claimedAt, HandlerThread thread) throws Exception {
    watchCall(attempt, new Claim(ClaimResult.claimed(CallClaims.FIRST_EPOCH), claimedAt), thread);
  }

  private void watchCall(Attempt attempt, Claim claim, HandlerThread thread) throws Exception {
    Duration duration = claimDuration(attempt.forHandler());
    attempt.markHandlerStarted();
    HandlerWatchdog.Call call = new HandlerWatchdog.Call(thread, Optional.of(duration), _ -> {});
    if (handler instanceof ListenerHandler) {
      // A listener that returns after its timeout has committed too, so it must not be called
      // again.
      watchdog.watch(attempt, call, () -> keep(attempt, resultOf(attempt, claim), duration));
    } else {
      keep(attempt, watchdog.watch(attempt, call, () -> resultOf(attempt, claim)), duration);
    }
  }

  private EffectResult keep(Attempt attempt, EffectResult result, Duration claim) {
    attempt.setEffect(result);
    renewals.untilRecorded(result, claim);
    return result;
  }

  private EffectResult resultOf(Attempt attempt, Claim claim) throws Exception {
    Message message = attempt.forHandler();
    ClaimResult found = claim.result();
    return switch (found.status()) {
      case CLAIMED -> call(message, found.epoch(), claim.at(), false);
      case DONE -> new EffectResult(message, EffectResult.Source.RECORD, 0, found.result());
      case BUSY -> throw ClaimedEffectException.busy(found.claimLeft().orElseThrow());
      case EXPIRED -> {
        report(message, EffectOutcome.TAKEN_OVER);
        yield resolveUnknown(attempt, found.epoch());
      }
      case UNKNOWN -> resolveUnknown(attempt, found.epoch());
    };
  }

  /** Handles an effect whose outcome is unknown, as {@code --on-unknown-effect} specifies. */
  private EffectResult resolveUnknown(Attempt attempt, long epoch) throws Exception {
    Message message = attempt.forHandler();
    if (onUnknown == OnUnknownEffect.PARK) {
      throw unknown(message, StoredAdvice.OPERATOR_DECIDES.toString());
    }
    if (mayCallAgain(message)) {
      return callAgain(attempt, epoch, true);
    }
    Reconciliation answer =
        effectHandler().reconcile(message, EffectKey.of(message).idempotencyKey());
    return switch (answer.finding()) {
      case HAPPENED ->
          new EffectResult(
              message,
              EffectResult.Source.RECONCILIATION,
              epoch,
              answer.result().map(HandlerResults::storable));
      case DID_NOT_HAPPEN -> callAgain(attempt, epoch, false);
      case UNKNOWN -> throw unknown(message, "the handler could not determine the outcome");
    };
  }

  private boolean mayCallAgain(Message message) {
    return switch (onUnknown) {
      case AGAIN -> true;
      case AUTO -> effectHandler().mayCallAgain(message);
      case RECONCILE, PARK -> false;
    };
  }

  /** Returns whether another call is allowed, and false if the handler fails to answer. */
  private boolean isSurelyRepeatable(Message message) {
    try {
      return handler instanceof ListenerHandler || HandlerCode.guarded(() -> mayCallAgain(message));
    } catch (Exception failure) {
      return false;
    }
  }

  private static UnknownEffectException unknown(Message message, String why) {
    IdempotencyKey key = EffectKey.of(message).idempotencyKey();
    return new UnknownEffectException(
        MessageQueries.UNKNOWN_EFFECT.replace("%", key.toString()) + "; " + why);
  }

  private EffectResult callAgain(Attempt attempt, long epoch, boolean mayHaveHappened)
      throws Exception {
    Message message = attempt.forHandler();
    long at = scope.nanoTime().getAsLong();
    Duration duration = claimDuration(message);
    long nextEpoch =
        MessageTransaction.call(
            scope.jdbi(),
            transaction -> {
              Handle handle = transaction.handle();
              if (order.ifNext(handle, attempt, _ -> StepResult.PROCEED)
                  instanceof StepResult.End) {
                // Throwing rolls this transaction back; the next attempt decides the message's
                // fate.
                throw ClaimedEffectException.changed();
              }
              attempt.requireLease();
              return EFFECTS
                  .callAgain(handle, EffectKey.of(message), epoch, owner, duration)
                  .orElseThrow(ClaimedEffectException::changed);
            });
    report(message, EffectOutcome.CALLED_AGAIN);
    return call(message, nextEpoch, at, mayHaveHappened);
  }

  /**
   * Makes the call, unless its claim could expire meanwhile. A failure is recorded at once.
   *
   * @param mayHaveHappened whether an earlier call may have taken effect, in which case the outcome
   *     remains unknown even if this call fails
   */
  EffectResult call(Message message, long epoch, long claimedAt, boolean mayHaveHappened)
      throws Exception {
    scope.faults().passed(Step.EFFECT_CLAIMED);
    Duration since = Duration.ofNanos(scope.nanoTime().getAsLong() - claimedAt);
    if (since.compareTo(MARGIN) > 0) {
      throw recordFailure(message, epoch, ClaimedEffectException.late(since), !mayHaveHappened);
    }
    Exception failure;
    boolean didNotHappen = false;
    try {
      Optional<String> result = watchdog.timed(() -> callHandler(message, epoch));
      scope.faults().passed(Step.EFFECT_CALLED);
      report(message, EffectOutcome.HAPPENED);
      return new EffectResult(
          message, EffectResult.Source.CALL, epoch, result.map(HandlerResults::storable));
    } catch (InterruptedException interrupted) {
      // Do not restore the interrupt flag: H2 closes its database file if an interrupted thread
      // writes to it.
      failure = new EnvironmentException("the call was interrupted", null, interrupted);
    } catch (Error error) {
      failure = HandlerCode.asFailure(error);
    } catch (Exception thrown) {
      if (CLASSIFIER.isUnexpectedBody(thrown) && !isSurelyRepeatable(message)) {
        // This rejection is not the handler's own, and may have come after the effect.
        failure = unknown(message, "the call failed: " + ErrorText.brief(thrown));
        failure.initCause(thrown);
      } else {
        failure = thrown;
        didNotHappen = !mayHaveHappened && hadNoEffect(thrown);
        if (didNotHappen && CallTimeouts.mayFollowRequest(thrown) && !isSurelyRepeatable(message)) {
          scope.report(listener -> listener.effectDoubtful(message, thrown));
        }
      }
    }
    // A handler with its own transactions has rolled back what it must not keep.
    didNotHappen |= handler instanceof ListenerHandler;
    report(message, didNotHappen ? EffectOutcome.DID_NOT_HAPPEN : EffectOutcome.UNKNOWN);
    throw recordFailure(message, epoch, failure, didNotHappen);
  }

  private Optional<String> callHandler(Message message, long epoch) throws Exception {
    EffectKey key = EffectKey.of(message);
    Callable<Optional<String>> call = () -> effectHandler().call(message, key.idempotencyKey());
    return handler instanceof ListenerHandler
        ? renewals.during(key, epoch, claimDuration(message), call)
        : call.call();
  }

  private static boolean hadNoEffect(Exception failure) {
    return failure instanceof RejectedMessageException
        || (failure instanceof TryAgainException
            && !(failure instanceof UnknownOutcomeException)
            && !(failure.getCause() instanceof UnknownOutcomeException));
  }

  private Exception recordFailure(
      Message message, long epoch, Exception failure, boolean didNotHappen) {
    EffectKey key = EffectKey.of(message);
    try {
      if (!MessageTransaction.call(
          scope.jdbi(),
          transaction ->
              didNotHappen
                  ? EFFECTS.markFailed(transaction.handle(), key, epoch)
                  : EFFECTS.markUnknown(transaction.handle(), key, epoch).isPresent())) {
        report(message, EffectOutcome.CLAIM_LOST);
      }
    } catch (RuntimeException unavailable) {
      // The outcome stays unrecorded, and counts as unknown once the claim expires.
      failure.addSuppressed(unavailable);
      if (handler instanceof ListenerHandler) { // Its claims last for minutes.
        pendingWrites.add(
            GroupKey.of(message),
            () ->
                MessageTransaction.run(
                    scope.jdbi(), handle -> EFFECTS.markFailed(handle, key, epoch)));
      }
    }
    return failure;
  }

  /**
   * Records the effect as done and calls the handler's {@code settle}, both in the transaction that
   * applies the message.
   *
   * @throws ClaimedEffectException if the claim was lost, in which case the caller must roll back
   */
  Optional<String> settle(Handle handle, Attempt attempt) throws Exception {
    EffectResult effect = attempt.effect().orElseThrow();
    if (!record(handle, effect)) {
      renewals.recorded(effect);
      attempt.setEffect(null);
      report(effect.message(), EffectOutcome.CLAIM_LOST);
      throw ClaimedEffectException.changed();
    }
    return effectHandler().settle(attempt.forHandler(), effect.result(), handle);
  }

  /** Records the attempt's effect, if it has happened, without applying the message. */
  void record(Handle handle, Attempt attempt) {
    attempt
        .effect()
        .filter(effect -> !record(handle, effect))
        .ifPresent(
            lost -> handle.afterCommit(() -> report(lost.message(), EffectOutcome.CLAIM_LOST)));
  }

  /** Does the same in a transaction of its own. */
  void record(Attempt attempt) {
    MessageTransaction.run(scope.jdbi(), handle -> record(handle, attempt));
  }

  private boolean record(Handle handle, EffectResult effect) {
    handle.afterCommit(() -> renewals.recorded(effect));
    return effect.record(handle);
  }

  Duration claimDuration(Message message) {
    Duration longest = effectHandler().longestCall(message);
    if (longest.isNegative()) {
      throw new IllegalStateException("the handler's longestCall is negative: " + longest);
    }
    return longest.plus(MARGIN);
  }

  private void report(Message message, EffectOutcome outcome) {
    scope.report(listener -> listener.effect(message, outcome));
  }

  private EffectHandler effectHandler() {
    return (EffectHandler) handler;
  }
}
