package dev.lanekeeper.worker.operate;

/**
 * An operator's decision, when resuming a consumer group, about commits that the database lost in a
 * restore or failover.
 */
public enum LossDecision {
  /** No decision was given, so a consumer group with lost commits stays paused. */
  NONE,
  /** The offsets were reset with another tool. Workers check this at the next deliveries. */
  OFFSETS_RESET,
  /** The consumer group continues without the lost messages. */
  ACCEPT
}
