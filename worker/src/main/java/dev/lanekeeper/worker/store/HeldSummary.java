package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.held.HeldStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.mapper.Nested;

/**
 * A held message, a dead letter or the original of a message that an operator replaced, without its
 * payload. Immutable.
 *
 * @param status {@code held}, {@code dead}, {@code discarded}, or {@code history} for a replaced
 *     original
 * @param isCorrected whether its payload was replaced and not processed since
 */
public record HeldSummary(
    long position,
    String status,
    String reason,
    @Nested DedupKey dedupKey,
    Optional<Long> sequence,
    int attempts,
    Optional<String> lastError,
    Instant heldAt,
    String messageId,
    String fingerprint,
    boolean isCorrected) {
  /** The order of processing. Messages without a sequence number come first. */
  public static final Comparator<HeldSummary> ORDER =
      Comparator.comparingLong((HeldSummary row) -> row.sequence.orElse(Long.MIN_VALUE))
          .thenComparingLong(HeldSummary::position);

  private static final String HISTORY = "history";

  public HeldSummary {
    lastError = HeldStatus.errorOf(status, lastError);
  }

  /**
   * Returns the given rows, but clears the last error of each message whose payload was replaced
   * after that error occurred.
   */
  static List<HeldSummary> withoutOutdatedErrors(List<HeldSummary> rows) {
    List<HeldSummary> history = rows.stream().filter(row -> row.status.equals(HISTORY)).toList();
    return rows.stream()
        .map(row -> row.differsFromLastAttempt(history) ? row.corrected() : row)
        .toList();
  }

  /** Returns whether the message is held, as opposed to dead or replaced. */
  public boolean isHeld() {
    return status.equals(HeldStatus.HELD.label());
  }

  /** Returns whether another message has the same dedup key or sequence. */
  public boolean competesWith(HeldSummary other) {
    return position != other.position
        && (dedupKey.equals(other.dedupKey)
            || (sequence.isPresent() && sequence.equals(other.sequence)));
  }

  /** Returns whether the payload was replaced after the last attempt, and not reverted. */
  private boolean differsFromLastAttempt(List<HeldSummary> history) {
    return history.stream()
        .filter(this::isCorrectionOf)
        .min(Comparator.comparingLong(HeldSummary::position))
        .filter(attempted -> !attempted.fingerprint.equals(fingerprint))
        .isPresent();
  }

  /**
   * Returns whether this message is a correction of the given original, and has not been attempted
   * since the correction.
   */
  private boolean isCorrectionOf(HeldSummary original) {
    return isHeld()
        && messageId.equals(original.messageId)
        && dedupKey.equals(original.dedupKey)
        && attempts == original.attempts;
  }

  private HeldSummary corrected() {
    return new HeldSummary(
        position,
        status,
        reason,
        dedupKey,
        sequence,
        attempts,
        Optional.empty(),
        heldAt,
        messageId,
        fingerprint,
        true);
  }
}
