package dev.lanekeeper.core.store.held;

import java.util.Locale;

/** The status of a row in {@code held_message}. */
public enum HeldStatus {
  /** The message is processed in order when its group continues. */
  HELD,
  /** The group continued without the message, which an operator can replay. */
  DEAD,
  /** An operator has discarded the dead letter. It is deleted after {@code --inbox-retention}. */
  DISCARDED;

  private final String label = name().toLowerCase(Locale.ROOT);

  /** Returns the value that is stored in the {@code status} column. */
  public String label() {
    return label;
  }
}
