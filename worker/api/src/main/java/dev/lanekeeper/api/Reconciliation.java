package dev.lanekeeper.api;

import java.util.Optional;

/**
 * What a handler found out about a call to another service whose outcome was unknown. Immutable.
 *
 * @param result the result of the call, if it happened and the result is known
 */
public record Reconciliation(Finding finding, Optional<String> result) {

  /** Whether the effect happened. */
  public enum Finding {
    /** The effect happened. The worker does not repeat it. */
    HAPPENED,
    /** The effect did not happen. The worker makes the call now. */
    DID_NOT_HAPPEN,
    /** The outcome is still unknown. An operator must decide. */
    UNKNOWN
  }

  public static Reconciliation happened(Optional<String> result) {
    return new Reconciliation(Finding.HAPPENED, result);
  }

  public static Reconciliation didNotHappen() {
    return new Reconciliation(Finding.DID_NOT_HAPPEN, Optional.empty());
  }

  public static Reconciliation unknown() {
    return new Reconciliation(Finding.UNKNOWN, Optional.empty());
  }
}
