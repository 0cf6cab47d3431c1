package dev.lanekeeper.core.store.blocked;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.mapper.PropagateNull;

/**
 * A waiting, parked or paused group with the error of its head, the held message that blocks it.
 * Immutable.
 *
 * @param reason the reason for its state; empty for a waiting group
 * @param changedAt the time at which it entered that state
 * @param head the message that blocks it; empty if no message is held
 * @param error the error for which the head was given up, or else its last one, if any
 * @param isCorrected whether the head has a corrected payload that was not processed yet
 */
public record BlockedGroup(
    @Nested GroupKey key,
    GroupState state,
    Optional<String> reason,
    int heldCount,
    Instant changedAt,
    @Nested Optional<Head> head,
    Optional<String> error,
    boolean isCorrected) {

  /**
   * The parking reason of a group whose redrive has processed some of its messages, but not all.
   */
  public static final String UNFINISHED_REDRIVE = "unfinished redrive";

  /** The result of an action on a group whose {@link #version} has changed. */
  public static final String CHANGED_SINCE_SELECTION =
      "left alone, since it changed after it was selected";

  public BlockedGroup {
    error = error.map(ErrorText::withoutLaterError);
  }

  /** Identifies a held message, its payload and its latest attempt. Immutable. */
  public record Head(
      long position,
      @PropagateNull String eventId,
      OptionalLong sequence,
      String fingerprint,
      int attempts) {

    /**
     * Returns whether the given number is the message's sequence number. For a message that has
     * none, compares the number with its event id.
     */
    public boolean hasSequenceOrEventId(long number) {
      return sequence.isPresent()
          ? sequence.getAsLong() == number
          : eventId.equals(Long.toString(number));
    }
  }

  /**
   * Returns a token for detecting changes. The token differs whenever the group's state, reason or
   * head, or the head's payload or number of attempts, differs.
   */
  public String version() {
    return String.join(
        " ",
        state.label(),
        reason.orElse(""),
        head.map(first -> first.position() + " " + first.fingerprint() + " " + first.attempts())
            .orElse(""));
  }

  /** Returns a copy with another error text. Long lists use short texts to save memory. */
  public BlockedGroup withError(String text) {
    return new BlockedGroup(
        key, state, reason, heldCount, changedAt, head, Optional.of(text), isCorrected);
  }
}
