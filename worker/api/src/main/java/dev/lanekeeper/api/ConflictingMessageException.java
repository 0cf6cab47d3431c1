package dev.lanekeeper.api;

/**
 * Thrown when a message contradicts what was applied before, such as a second message that creates
 * the same order. The worker does not try it again, and reports a conflict.
 */
public class ConflictingMessageException extends RejectedMessageException {
  private static final long serialVersionUID = 1L;

  /**
   * @param reason a description of the conflict, shown to operators
   */
  public ConflictingMessageException(String reason) {
    super(reason);
  }
}
