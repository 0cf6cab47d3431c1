package dev.lanekeeper.ledger;

import java.util.Locale;

/**
 * The user's decision about text that is either data or an artifact of the program that exported
 * the file, such as spaces around an id.
 */
public enum Cleanup {
  /** The text is data. */
  KEEP,
  /** The text was added by the export. */
  REMOVE;

  /** Returns the name as it is written on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
