package dev.lanekeeper.engine.internal.process.effect;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.internal.store.EffectKey;
import dev.lanekeeper.engine.internal.store.Effects;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Jdbi;

/**
 * Makes a handler's call to an external service. If the call fails, records the failure in the
 * database at once. The caller must have committed a claim: the exclusive, time-limited right to
 * make this call. Thread-safe.
 */
final class EffectCall {
  /** The extra time that a claim allows for starting the call and recording its result. */
  static final Duration MARGIN = Duration.ofSeconds(5);

  private final Jdbi jdbi;
  private final Listeners<? extends EffectListener> listeners;
  private final FaultPoints faults;
  private final LongSupplier nanoTime;
  private final Effects effects = new Effects();

  /**
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  EffectCall(
      Jdbi jdbi,
      Listeners<? extends EffectListener> listeners,
      FaultPoints faults,
      LongSupplier nanoTime) {
    this.jdbi = jdbi;
    this.listeners = listeners;
    this.faults = faults;
    this.nanoTime = nanoTime;
  }

  /**
   * Makes the call. No transaction may be open.
   *
   * @param epoch the number that distinguishes this claim from others for the same call
   * @param claimedAt a moment before the claim began, by this process's clock
   * @param mayHaveHappened whether an earlier call may have taken effect, in which case the outcome
   *     remains unknown even if this call fails
   * @throws ClaimedEffectException if so much of the claim's time has passed that it could expire
   *     during the call; the service is not called
   * @throws Exception the handler's exception, after the outcome of the call has been recorded
   */
  EffectResult make(
      EffectHandler handler, Message message, long epoch, long claimedAt, boolean mayHaveHappened)
      throws Exception {
    faults.passed(Step.EFFECT_CLAIMED);
    Duration since = Duration.ofNanos(nanoTime.getAsLong() - claimedAt);
    if (since.compareTo(MARGIN) > 0) {
      ClaimedEffectException late = ClaimedEffectException.late(since);
      write(message, epoch, late, !mayHaveHappened);
      throw late;
    }
    try {
      EffectKey key = EffectKey.of(message);
      Optional<String> result =
          HandlerCode.timed(listeners, () -> handler.call(message, key.idempotencyKey()));
      faults.passed(Step.EFFECT_CALLED);
      listeners.notifyListeners(listener -> listener.effect(message, EffectOutcome.HAPPENED));
      return new EffectResult(
          message, EffectResult.Source.CALL, epoch, result.map(HandlerResults::storable));
    } catch (InterruptedException interrupted) {
      // Do not restore the interrupt flag: H2 closes its database file if an interrupted thread
      // writes to it.
      Exception failure = new EnvironmentException("the call was interrupted", null, interrupted);
      recordFailure(message, epoch, failure, false);
      throw failure;
    } catch (Error error) {
      Exception failure = HandlerCode.asFailure(error);
      recordFailure(message, epoch, failure, false);
      throw failure;
    } catch (Exception failure) {
      recordFailure(message, epoch, failure, !mayHaveHappened && hadNoEffect(failure));
      throw failure;
    }
  }

  private static boolean hadNoEffect(Exception failure) {
    return failure instanceof RejectedMessageException
        || (failure instanceof TryAgainException
            && !(failure instanceof UnknownOutcomeException)
            && !(failure.getCause() instanceof UnknownOutcomeException));
  }

  private void recordFailure(Message message, long epoch, Exception failure, boolean didNotHappen) {
    listeners.notifyListeners(
        listener ->
            listener.effect(
                message, didNotHappen ? EffectOutcome.DID_NOT_HAPPEN : EffectOutcome.UNKNOWN));
    write(message, epoch, failure, didNotHappen);
  }

  private void write(Message message, long epoch, Exception failure, boolean didNotHappen) {
    EffectKey key = EffectKey.of(message);
    try {
      boolean written =
          MessageTransaction.call(
              jdbi,
              transaction ->
                  didNotHappen
                      ? effects.markFailed(transaction.handle(), key, epoch)
                      : effects.markUnknown(transaction.handle(), key, epoch).isPresent());
      if (!written) {
        listeners.notifyListeners(listener -> listener.effect(message, EffectOutcome.CLAIM_LOST));
      }
    } catch (RuntimeException unavailable) {
      // The outcome stays unrecorded, and counts as unknown once the claim expires.
      failure.addSuppressed(unavailable);
    }
  }
}
