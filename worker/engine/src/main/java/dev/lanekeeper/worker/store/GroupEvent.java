package dev.lanekeeper.worker.store;

import java.util.Locale;

/** The kinds of events in a group's history. A message that is applied at once causes none. */
public enum GroupEvent {
  /** An attempt failed, and another one follows. */
  FAILED(true),
  /** A known message was delivered again. */
  DUPLICATE(true),
  /** A message was held, to be processed later. */
  HELD(true),
  /** A message arrived whose dedup key or sequence is already recorded with different content. */
  CONFLICT(false),
  /** A message came after a later one of its group, from another queue. */
  REORDERED(false),

  /** The group was parked. */
  PARKED(false),
  /** A message became a dead letter, and the group continued without it. */
  DEAD_LETTERED(false);

  private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final boolean isAggregated;

  GroupEvent(boolean isAggregated) {
    this.isAggregated = isAggregated;
  }

  /** Returns the label that represents this event in the database and on the command line. */
  public String label() {
    return label;
  }

  /** Returns whether equal events that follow one another are counted in one row. */
  boolean isAggregated() {
    return isAggregated;
  }
}
