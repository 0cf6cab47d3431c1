package dev.lanekeeper.worker.operate;

import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.engine.internal.operate.NextStep;
import dev.lanekeeper.engine.internal.operate.NextStep.Kind;

/**
 * Explains what is known about an effect (a handler's call to an external service), and what the
 * operator can do. Stateless.
 */
public final class EffectAdvice {
  static final String REDRIVE_ADVICE =
      "The workers' policy allows another call with the same idempotency key. Fix the cause, then:";

  private EffectAdvice() {}

  /**
   * Returns the advice for an effect.
   *
   * @param mayCallAgain whether workers may repeat the call; see {@link
   *     MessageQueries#mayCallAgain(EffectRow)}
   */
  public static Advice of(EffectRow effect, boolean mayCallAgain) {
    return switch (effect.state()) {
      case DONE -> new Advice("It happened, and is not repeated.");
      case FAILED ->
          new Advice("It did not happen. The next attempt of its message makes the call.");
      case IN_PROGRESS ->
          effect.isClaimed()
              ? new Advice(
                  "Its owner may be calling. No other process calls before the claim ends.")
              : unknownOutcome(
                  "Its claim has ended, so it is unknown whether it happened.", effect);
      case UNKNOWN ->
          mayCallAgain
              ? new Advice("It is unknown whether it happened.")
                  .option(REDRIVE_ADVICE, NextStep.of(Kind.REDRIVE, effect.group()))
              : unknownOutcome("It is unknown whether it happened.", effect);
    };
  }

  private static Advice unknownOutcome(String situation, EffectRow effect) {
    String key = effect.idempotencyKey();
    return new Advice(situation)
        .option(
            "If its handler can find out:",
            NextStep.of(Kind.RECONCILE_EFFECTS, effect.group(), key))
        .option(
            "If you know, add --happened or --did-not-happen:",
            NextStep.of(Kind.RESOLVE_EFFECT, effect.group(), key))
        .option("Then:", NextStep.of(Kind.REDRIVE, effect.group()));
  }
}
