package dev.lanekeeper.core.config;

/** Where a new consumer group starts in its topic. */
public enum StartFrom {
  /** At the oldest message that the broker has. */
  FIRST,
  /** After the newest message. */
  END
}
