package dev.lanekeeper.core.config;

import java.util.Locale;

/** Where a new consumer group starts in its topic. */
public enum StartFrom {
  /** At the oldest message that the broker has. */
  FIRST,
  /** After the newest message. */
  END,
  /** At the broker's offsets, which another consumer has left. Without one, like {@link #FIRST}. */
  CURRENT;

  /** Returns the value in the settings and in the database. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
