package dev.lanekeeper.engine.internal.operate;

/**
 * An operator's decision, when resuming a consumer group, about commits that the database lost in a
 * restore or failover.
 */
public enum LossDecision {
  /** No decision was given, so a consumer group with lost commits stays paused. */
  NONE,
  /**
   * The operator has reset the broker's offsets with another tool. Workers report a new loss if the
   * next deliveries show that the reset did not go back far enough.
   */
  OFFSETS_RESET,
  /** The consumer group continues without the lost messages. */
  ACCEPT
}
