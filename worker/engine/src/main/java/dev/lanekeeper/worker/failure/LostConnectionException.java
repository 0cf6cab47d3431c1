package dev.lanekeeper.worker.failure;

/**
 * The transaction of one message lost its connection, but the database answers on others. Like a
 * timeout, this is no outage, and it counts as an attempt only if it keeps happening.
 */
public final class LostConnectionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public LostConnectionException(String message, Throwable cause) {
    super(message, cause);
  }
}
