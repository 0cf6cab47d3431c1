package dev.lanekeeper.core.process;

import dev.lanekeeper.core.store.group.MessageGroup;
import java.util.Optional;

/**
 * The fate of a message, and the next row of its group. Immutable.
 *
 * @param entersInbox whether the fate is written to the inbox
 * @param attempts how often the handler was started, if the message is given up
 * @param note the error, or how a duplicate has arrived, for the group's history
 * @param overtaking explains which later message was applied first, if that must be reported
 * @param difference how a duplicate differs from the known message, if it does
 */
record Decision(
    Outcome.Settled outcome,
    MessageGroup next,
    boolean entersInbox,
    int attempts,
    String note,
    Optional<String> overtaking,
    Optional<String> difference) {

  static final String SENT_AGAIN = "sent again";

  Decision(Outcome.Settled outcome, MessageGroup next, boolean entersInbox, String note) {
    this(outcome, next, entersInbox, 0, note, Optional.empty(), Optional.empty());
  }

  /** Returns whether the message is next in its group, so that its handler must run. */
  boolean runsHandler() {
    return outcome instanceof Outcome.Applied;
  }

  Decision after(int startedAttempts) {
    return new Decision(outcome, next, entersInbox, startedAttempts, note, overtaking, difference);
  }

  Decision overtaken(String explanation) {
    return new Decision(
        outcome, next, entersInbox, attempts, note, Optional.of(explanation), difference);
  }

  Decision differing(Optional<String> how) {
    return new Decision(outcome, next, entersInbox, attempts, note, overtaking, how);
  }
}
