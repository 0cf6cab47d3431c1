package dev.lanekeeper.core.store.group;

import java.util.Locale;

/** The kinds of events in a group's history. A message that is applied normally causes no event. */
public enum GroupEvent {
  /** An attempt failed, and another one follows. */
  FAILED(true),
  /** A known message was delivered again. */
  DUPLICATE(true),
  /** A message was held, to be processed later. */
  HELD(true),
  /** A message arrived whose dedup key or sequence is already recorded with different content. */
  CONFLICT(false),
  /**
   * A message was overtaken: a later message of its group was sent to another queue and is already
   * applied.
   */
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

  /**
   * Returns whether consecutive identical events of this kind share one history row with a counter.
   */
  boolean isAggregated() {
    return isAggregated;
  }
}
