package dev.lanekeeper.worker.failure;

/**
 * Unwinds a thread whose handler returns after another thread has taken over its message. It
 * extends {@link Error}, so that no code treats it as a failure of the message.
 */
public final class AbandonedAttemptError extends Error {
  private static final long serialVersionUID = 1L;
}
