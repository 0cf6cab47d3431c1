package dev.lanekeeper.worker.store;

import java.util.Locale;

/** The result of a message (worker/design.md, "Terms"). */
public enum Fate {
  APPLIED,
  DUPLICATE,
  CONFLICT,
  REJECTED,
  HELD,
  DEAD_LETTERED,
  /** A new event whose group had already passed its sequence number. The inbox keeps its body. */
  STALE,
  /** A message of a type that the consumer group does not want. */
  IGNORED;

  private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** Returns the label that represents this fate in the database, in logs and in metrics. */
  public String label() {
    return label;
  }

  public static Fate ofLabel(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
