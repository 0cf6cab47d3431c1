package dev.lanekeeper.worker.effect;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.program.Listeners;
import dev.lanekeeper.worker.store.Effect;
import dev.lanekeeper.worker.store.EffectKey;
import dev.lanekeeper.worker.store.Effects;
import dev.lanekeeper.worker.store.IncomingMessage;
import dev.lanekeeper.worker.store.Reason;
import dev.lanekeeper.worker.transaction.MessageTransaction;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * What the records of effects outside the database say about messages that are not being called
 * for: whether others may be, what is left of them when they are given up, and that an effect
 * happened whose message somebody else settles. Thread-safe.
 */
public final class EffectRecords {
  private final Jdbi jdbi;
  private final MessageHandler handler;
  private final Listeners<? extends EffectListener> listeners;
  private final Effects effects = new Effects();

  EffectRecords(Jdbi jdbi, MessageHandler handler, Listeners<? extends EffectListener> listeners) {
    this.jdbi = jdbi;
    this.handler = handler;
    this.listeners = listeners;
  }

  /**
   * A started attempt is no crash while its call may still run: code that counts attempts looks
   * here first.
   *
   * @throws ClaimedEffectException if a process has a live claim
   */
  public void requireUnclaimed(Handle handle, IncomingMessage message) {
    Optional<Duration> left =
        effects.find(handle, EffectKey.of(message.message())).flatMap(Effect::claimLeft);
    if (left.isPresent()) {
      throw ClaimedEffectException.busy(left.get());
    }
  }

  /**
   * Why a message is given up. An effect that may have happened comes before the failure of the
   * last attempt: that is what a person has to find out.
   */
  public Reason reason(Handle handle, IncomingMessage message, Reason reason) {
    boolean isFailure = reason == Reason.ATTEMPTS || reason == Reason.REJECTED;
    return isFailure
            && handler instanceof EffectHandler
            && effects
                .find(handle, EffectKey.of(message.message()))
                .filter(Effect::isOpen)
                .isPresent()
        ? Reason.UNKNOWN_EFFECT
        : reason;
  }

  /** Writes that an effect is done whose message another process will settle. */
  public void keep(EffectResult effect) {
    MessageTransaction.run(jdbi, handle -> keep(handle, effect));
  }

  /**
   * The same in a transaction that settles the message in another way. If the claim was lost,
   * another process may have made the effect too, and the listener is told.
   */
  public void keep(Handle handle, Optional<EffectResult> result) {
    result.ifPresent(effect -> keep(handle, effect));
  }

  private void keep(Handle handle, EffectResult effect) {
    if (!effect.record(handle)) {
      handle.afterCommit(
          () ->
              listeners.tell(
                  listener -> listener.effect(effect.message(), EffectOutcome.CLAIM_LOST)));
    }
  }

  /** The same at once, when nobody works on the message any more. */
  public void keep(Optional<EffectResult> unrecorded, Throwable failure) {
    try {
      unrecorded.ifPresent(this::keep);
    } catch (RuntimeException unavailable) {
      failure.addSuppressed(unavailable); // Its claim ends, and it is unknown then.
    }
  }
}
