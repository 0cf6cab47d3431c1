package dev.lanekeeper.common;

import org.jspecify.annotations.Nullable;

/**
 * An expected failure, with a category and a message for the user. Any other exception from a
 * command is reported as a bug.
 */
public final class ProgramException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCategory category;
  private final String message;

  /**
   * @param message one line per problem, which says what is wrong and what to do about it
   */
  public ProgramException(ErrorCategory category, String message) {
    this(category, message, null);
  }

  /**
   * @param message one line per problem, which says what is wrong and what to do about it
   * @param cause shown only with {@code --verbose}
   */
  public ProgramException(ErrorCategory category, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.category = category;
    this.message = message;
  }

  public ErrorCategory category() {
    return category;
  }

  @Override
  public String getMessage() {
    return message;
  }
}
