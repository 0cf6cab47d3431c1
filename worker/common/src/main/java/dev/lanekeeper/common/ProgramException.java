package dev.lanekeeper.common;

import dev.lanekeeper.common.settings.Phrase;
import org.jspecify.annotations.Nullable;

/**
 * An expected failure, with a category and a message for the user. Any other exception from a
 * command is reported as a bug.
 */
public final class ProgramException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCategory category;
  private final Phrase phrase;

  /**
   * @param message one line per problem, which says what is wrong and what to do about it
   */
  public ProgramException(ErrorCategory category, CharSequence message) {
    this(category, message, null);
  }

  /**
   * @param message one line per problem, which says what is wrong and what to do about it
   * @param cause shown only with {@code --verbose}
   */
  public ProgramException(ErrorCategory category, CharSequence message, @Nullable Throwable cause) {
    super(message.toString(), cause);
    this.category = category;
    this.phrase = Phrase.of(message);
  }

  public ErrorCategory category() {
    return category;
  }

  /** Returns the message, with the settings that it names as values. */
  public Phrase phrase() {
    return phrase;
  }

  @Override
  public String getMessage() {
    return phrase.toString();
  }
}
