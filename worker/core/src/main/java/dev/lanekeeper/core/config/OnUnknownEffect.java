package dev.lanekeeper.core.config;

/**
 * The policy for an effect (a handler's call to an external service) that may or may not have
 * happened, for example after a crash.
 */
public enum OnUnknownEffect {
  /** Calls again if the handler allows it; otherwise acts like {@link #RECONCILE}. */
  AUTO,
  /** Calls again, with the same idempotency key. */
  AGAIN,
  /** Asks the handler for the outcome, and parks the group if it remains unknown. */
  RECONCILE,
  /** Parks the group until an operator resolves the effect. */
  PARK
}
