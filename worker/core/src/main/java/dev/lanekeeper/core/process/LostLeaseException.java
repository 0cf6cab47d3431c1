package dev.lanekeeper.core.process;

/**
 * Thrown if this worker's lease on a delivered message (the time for which the broker hides it from
 * other consumers) ended while the attempt waited for a connection or a lock. Another worker may
 * then have received the message. The transaction rolls back before the handler runs.
 */
final class LostLeaseException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  LostLeaseException() {
    super("the lease ended before the handler could start");
  }
}
