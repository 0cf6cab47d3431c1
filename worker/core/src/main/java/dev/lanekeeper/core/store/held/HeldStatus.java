package dev.lanekeeper.core.store.held;

import dev.lanekeeper.core.message.ErrorText;
import java.util.Locale;
import java.util.Optional;

/** The status of a row in {@code held_message}. */
public enum HeldStatus {
  /** The message is processed in order when its group continues. */
  HELD,
  /** The group continued without the message, which an operator can replay. */
  DEAD,
  /** An operator has discarded the dead letter. It is deleted after {@code --inbox-retention}. */
  DISCARDED;

  private final String label = name().toLowerCase(Locale.ROOT);

  /**
   * Returns the error to show for a row of {@code held_message}. A message that is no longer held
   * has only the one for which it was given up.
   */
  public static Optional<String> errorOf(String status, Optional<String> recorded) {
    return status.equals(HELD.label()) ? recorded : recorded.map(ErrorText::withoutLaterError);
  }

  /** Returns the value that is stored in the {@code status} column. */
  public String label() {
    return label;
  }
}
