package dev.lanekeeper.engine.internal.operate.request;

import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.mapper.reflect.ColumnName;

/**
 * A snapshot of a stored operator request, such as a redrive. Immutable.
 *
 * @param owner the process that executes the request under a valid claim, or one of those that
 *     share it
 * @param finished the number of items (groups, dead letters or external calls) that have succeeded
 *     or failed
 * @param processed the number of redriven messages
 * @param firstUnfinished the position of the first item without a result
 * @param nextPosition the position from which no item has been claimed
 * @param isShared whether other workers may join its owner
 */
public record RequestProgress(
    @Nested Request request,
    @ColumnName("current_state") State state,
    @ColumnName("current_owner") Optional<String> owner,
    boolean isStopRequested,
    int items,
    int finished,
    int failed,
    int processed,
    int firstUnfinished,
    int nextPosition,
    boolean isShared,
    Instant createdAt) {

  /** Whether a request is open, or why it ended. */
  public enum State {
    /** No process has claimed the request yet. */
    NEW,
    STARTED,
    /** Every item was tried. */
    DONE,
    CANARY_FAILED,
    /** The database or a service was unavailable. */
    UNAVAILABLE,
    STOPPED,
    /**
     * The submitting process was executing the request itself, and its claim has expired. This
     * state is derived, not stored.
     */
    ABANDONED,
    /**
     * No worker claimed the request, and the process that submitted it does not have the workers'
     * handler, so it could not execute the request itself.
     */
    WITHDRAWN
  }

  /**
   * Returns whether the state is final. {@code ABANDONED} is not final, because a slow process can
   * still renew the expired claim.
   */
  boolean hasEnded() {
    return !isOpen() && state != State.ABANDONED;
  }

  public boolean isOpen() {
    return state == State.NEW || state == State.STARTED;
  }

  /**
   * Returns whether a process may claim items of the request.
   *
   * @param shares whether that process respects the claims of others
   */
  boolean admits(String process, boolean shares) {
    return !hasEnded() && ((shares && isShared) || owner.orElse(process).equals(process));
  }
}
