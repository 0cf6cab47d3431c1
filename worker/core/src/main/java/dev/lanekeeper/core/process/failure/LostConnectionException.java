package dev.lanekeeper.core.process.failure;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a message's transaction lost its connection while other connections still work. Like a
 * timeout, this is not an outage, and it counts as a failed attempt only if it keeps happening.
 */
public final class LostConnectionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean tooLarge;

  public LostConnectionException(String message, @Nullable Throwable cause, boolean tooLarge) {
    super(message, cause);
    this.tooLarge = tooLarge;
  }

  /** Returns whether the message exceeds the database's maximum statement size. */
  public boolean isTooLarge() {
    return tooLarge;
  }
}
