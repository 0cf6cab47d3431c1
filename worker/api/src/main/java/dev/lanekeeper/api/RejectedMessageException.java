package dev.lanekeeper.api;

/**
 * Thrown when a message can never succeed, for example because its body is invalid. The worker does
 * not try it again. By default it parks the message group, until an operator fixes or skips the
 * message.
 *
 * <p>In {@link EffectHandler#call}, it also claims that the call had no effect.
 */
public class RejectedMessageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * @param reason what is wrong with the message; an operator reads it
   */
  public RejectedMessageException(String reason) {
    super(reason);
  }

  /**
   * @param reason what is wrong with the message; an operator reads it
   * @param cause the exception that was caught
   */
  public RejectedMessageException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
