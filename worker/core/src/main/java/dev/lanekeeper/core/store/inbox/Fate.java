package dev.lanekeeper.core.store.inbox;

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
  /** A message whose type is listed in {@code --ignore-types}. */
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
