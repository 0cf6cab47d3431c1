package dev.lanekeeper.core.process.effect;

import java.util.Locale;

/**
 * The outcome of a handler's call to an external service. Before calling, a process takes a
 * <em>claim</em>: the exclusive, time-limited right to make the call.
 */
public enum EffectOutcome {
  /** The call had its effect. */
  HAPPENED,
  /** The call is known to have had no effect. */
  DID_NOT_HAPPEN,
  /** The call may or may not have had its effect. */
  UNKNOWN,
  /** The call ended after its claim had expired and another process had taken over. */
  CLAIM_LOST,
  /** Another process's claim expired without a result, so the outcome is unknown. */
  TAKEN_OVER,
  /** The call is repeated with the same idempotency key, because its outcome was unknown. */
  CALLED_AGAIN;

  private final String label = name().toLowerCase(Locale.ROOT).replace('_', ' ');

  /** Returns the value of the metric label. */
  public String label() {
    return label;
  }
}
