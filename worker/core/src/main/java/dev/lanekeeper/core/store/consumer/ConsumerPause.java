package dev.lanekeeper.core.store.consumer;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.mapper.reflect.ColumnName;

/**
 * A pause of all workers of a consumer group. Immutable.
 *
 * @param until when the pause ends automatically; empty if an operator must end it
 */
public record ConsumerPause(
    String author,
    String reason,
    @ColumnName("paused_at") Instant since,
    @ColumnName("paused_until") Optional<Instant> until) {

  /** The author of the pauses that workers begin by themselves. */
  public static final String WORKERS = "lanekeeper";

  /** Precedes the anchor of a runbook in the reason of such a pause. A stored format. */
  public static final String SEE_RUNBOOK = "; see ops/README.md#";

  /** The longest timed pause. Its end is far within the timestamps of every database. */
  private static final Duration MAX_LENGTH = Duration.ofDays(36_500);

  /** Tells an operator what {@link #isValidLength} accepts. */
  public static final String LENGTH_RULE =
      "a pause lasts more than 0s, and " + MAX_LENGTH.toDays() + "d at most";

  public static boolean isValidLength(Duration length) {
    return length.isPositive() && length.compareTo(MAX_LENGTH) <= 0;
  }

  /**
   * Returns whether workers have paused by themselves. Their reasons name a runbook, which tells
   * them from an operator whose user has the same name.
   */
  public boolean isAutomatic() {
    return author.equals(WORKERS) && reason.contains(SEE_RUNBOOK);
  }
}
