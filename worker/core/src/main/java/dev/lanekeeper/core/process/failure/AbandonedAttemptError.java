package dev.lanekeeper.core.process.failure;

/**
 * Thrown in a thread whose handler returns after a timeout, if another thread has already taken
 * over the message. It extends {@link Error}, so that no code treats it as a failure of the
 * message.
 */
public final class AbandonedAttemptError extends Error {
  private static final long serialVersionUID = 1L;
}
