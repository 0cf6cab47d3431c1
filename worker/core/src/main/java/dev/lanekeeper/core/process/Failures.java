package dev.lanekeeper.core.process;

import java.util.Optional;

/**
 * The failures of one message in this process. Immutable.
 *
 * @param counted the number of the last attempt that failed and counts
 * @param lastError the error of that attempt
 * @param waits how many failures since then the message has not caused, as in an outage
 * @param isTooLarge whether the body exceeds the database's maximum statement size
 */
public record Failures(
    int counted,
    Optional<String> lastError,
    int waits,
    TimeoutStreak timeouts,
    boolean isTooLarge) {

  static final Failures NONE = new Failures(0, Optional.empty(), 0, TimeoutStreak.NONE, false);
}
