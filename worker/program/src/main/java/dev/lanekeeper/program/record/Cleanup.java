package dev.lanekeeper.program.record;

import java.util.Locale;

/** The user's decision about text that is either data or an artifact of the export. */
public enum Cleanup {
  /** The text is data. */
  KEEP,
  /** The text was added by the export. */
  REMOVE;

  /** Returns the command-line spelling. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
