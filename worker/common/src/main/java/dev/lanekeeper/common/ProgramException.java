package dev.lanekeeper.common;

import org.jspecify.annotations.Nullable;

/**
 * An expected failure, with a message for the user and an exit code for scripts. Any other
 * exception from a command is reported as a bug.
 */
public final class ProgramException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode exitCode;
  private final String message;

  /**
   * @param message one line per problem, which says what is wrong and what to do about it
   */
  public ProgramException(ExitCode exitCode, String message) {
    this(exitCode, message, null);
  }

  /**
   * @param message one line per problem, which says what is wrong and what to do about it
   * @param cause shown only with {@code --verbose}
   */
  public ProgramException(ExitCode exitCode, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.exitCode = exitCode;
    this.message = message;
  }

  public ExitCode exitCode() {
    return exitCode;
  }

  @Override
  public String getMessage() {
    return message;
  }
}
