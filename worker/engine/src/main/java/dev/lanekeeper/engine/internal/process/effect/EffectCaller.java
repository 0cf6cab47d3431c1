package dev.lanekeeper.engine.internal.process.effect;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.store.ClaimResult;
import dev.lanekeeper.engine.internal.store.EffectKey;
import dev.lanekeeper.engine.internal.store.Effects;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Performs effects, which are a handler's calls to external services. Thread-safe.
 *
 * <p>First, this process commits a <em>claim</em>: the exclusive, time-limited right to make the
 * call. It then makes the call without a transaction or lock. Finally, it writes the result in the
 * transaction that <em>settles</em> the message, that is, records its fate. Claims are numbered
 * (their <em>epoch</em>), so that a result is rejected if its claim was lost. See
 * worker/docs/effects.md.
 */
public final class EffectCaller {
  private final Effects effects = new Effects();
  private final MessageHandler handler;
  private final OnUnknownEffect onUnknown;
  private final String owner;
  private final Listeners<? extends EffectListener> listeners;
  private final LongSupplier nanoTime;
  private final EffectCall effectCall;
  private final EffectRecords records;

  /**
   * Creates a caller.
   *
   * @param owner the name of this process, as shown to operators
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public EffectCaller(
      Jdbi jdbi,
      MessageHandler handler,
      OnUnknownEffect onUnknown,
      String owner,
      Listeners<? extends EffectListener> listeners,
      FaultPoints faults,
      LongSupplier nanoTime) {
    this.handler = handler;
    this.onUnknown = onUnknown;
    this.owner = owner;
    this.listeners = listeners;
    this.nanoTime = nanoTime;
    this.records = new EffectRecords(jdbi, handler, listeners);
    this.effectCall = new EffectCall(jdbi, listeners, faults, nanoTime);
  }

  public EffectRecords records() {
    return records;
  }

  public boolean hasEffect(Message message) {
    return handler instanceof EffectHandler effectHandler && effectHandler.hasEffect(message);
  }

  /**
   * The result and the time of a request to claim an effect. Immutable.
   *
   * @param at a moment before the claim began, by this process's monotonic clock, in nanoseconds
   */
  public record ClaimAttempt(ClaimResult result, long at) {}

  /**
   * Claims the effect in a transaction that has locked the message's group and found the message to
   * be next. The caller commits before it calls {@link #perform}.
   */
  public ClaimAttempt claim(Handle handle, Message message) {
    long at = nanoTime.getAsLong();
    return new ClaimAttempt(effects.tryClaim(handle, message, owner, claimDuration(message)), at);
  }

  /** Claims an effect for a repeated call, and returns the new epoch if successful. */
  public interface Claim {
    OptionalLong execute(Handle handle);
  }

  /**
   * Runs a {@link Claim} in a transaction, provided that the message is still next in its group.
   */
  public interface ClaimTransaction {
    OptionalLong claim(Claim again);
  }

  /**
   * Performs the effect, or determines that it has already happened. No transaction may be open.
   *
   * @throws ClaimedEffectException if another process has an unexpired claim
   * @throws UnknownEffectException if the outcome is unknown and an operator must resolve it
   * @throws Exception the handler's exception, after the outcome of the call has been recorded
   */
  public EffectResult perform(
      Message message, ClaimAttempt claim, ClaimTransaction claimTransaction) throws Exception {
    ClaimResult found = claim.result();
    return switch (found.status()) {
      case CLAIMED -> effectCall.make(effectHandler(), message, found.epoch(), claim.at(), false);
      case DONE -> new EffectResult(message, EffectResult.Source.RECORD, 0, found.result());
      case BUSY -> throw ClaimedEffectException.busy(found.claimLeft().orElseThrow());
      case EXPIRED -> {
        listeners.notifyListeners(listener -> listener.effect(message, EffectOutcome.TAKEN_OVER));
        yield resolveUnknown(message, found.epoch(), claimTransaction);
      }
      case UNKNOWN -> resolveUnknown(message, found.epoch(), claimTransaction);
    };
  }

  /** Handles an effect whose outcome is unknown, as {@code --on-unknown-effect} specifies. */
  private EffectResult resolveUnknown(
      Message message, long epoch, ClaimTransaction claimTransaction) throws Exception {
    boolean mayCallAgain =
        onUnknown == OnUnknownEffect.AUTO && effectHandler().mayCallAgain(message);
    return switch (mayCallAgain ? OnUnknownEffect.AGAIN : onUnknown) {
      case AUTO, RECONCILE -> reconcile(message, epoch, claimTransaction);
      case AGAIN -> callAgain(message, epoch, claimTransaction, true);
      case PARK ->
          throw unknown(message, "--on-unknown-effect park leaves the decision to an operator");
    };
  }

  private EffectResult reconcile(Message message, long epoch, ClaimTransaction claimTransaction)
      throws Exception {
    Reconciliation answer =
        effectHandler().reconcile(message, EffectKey.of(message).idempotencyKey());
    return switch (answer.finding()) {
      case HAPPENED ->
          new EffectResult(
              message,
              EffectResult.Source.RECONCILIATION,
              epoch,
              answer.result().map(HandlerResults::storable));
      case DID_NOT_HAPPEN -> callAgain(message, epoch, claimTransaction, false);
      case UNKNOWN -> throw unknown(message, "the handler could not determine the outcome");
    };
  }

  private static UnknownEffectException unknown(Message message, String why) {
    return new UnknownEffectException(
        String.format(
            Locale.ROOT,
            "it is unknown whether the effect %s happened; %s",
            EffectKey.of(message).idempotencyKey(),
            why));
  }

  private EffectResult callAgain(
      Message message, long epoch, ClaimTransaction claimTransaction, boolean mayHaveHappened)
      throws Exception {
    long at = nanoTime.getAsLong();
    Duration longest = claimDuration(message);
    OptionalLong next =
        claimTransaction.claim(
            handle -> effects.callAgain(handle, EffectKey.of(message), epoch, owner, longest));
    if (next.isEmpty()) {
      throw ClaimedEffectException.changed();
    }
    listeners.notifyListeners(listener -> listener.effect(message, EffectOutcome.CALLED_AGAIN));
    return effectCall.make(effectHandler(), message, next.getAsLong(), at, mayHaveHappened);
  }

  /**
   * Records the effect as done and calls the handler's {@code settle}, both in the transaction that
   * settles the message.
   *
   * @throws ClaimedEffectException if the claim was lost, in which case the caller must roll back
   * @throws Exception the handler's exception
   */
  public Optional<String> settle(Handle handle, Message message, EffectResult result)
      throws Exception {
    if (!result.record(handle)) {
      listeners.notifyListeners(listener -> listener.effect(message, EffectOutcome.CLAIM_LOST));
      throw ClaimedEffectException.changed();
    }
    return effectHandler().settle(message, result.result(), handle);
  }

  /** Returns how long the claim for a call lasts. */
  public Duration claimDuration(Message message) {
    Duration longest = effectHandler().longestCall(message);
    if (longest.isNegative()) {
      throw new IllegalStateException("the handler's longestCall is negative: " + longest);
    }
    return longest.plus(EffectCall.MARGIN);
  }

  private EffectHandler effectHandler() {
    return (EffectHandler) handler;
  }
}
