package dev.lanekeeper.worker.operate;

/** What an operator declares about lost commits when resuming a consumer group. */
public enum LossDecision {
  /** No decision was given, so a consumer group with lost commits stays paused. */
  NONE,
  /** The offsets were reset with another tool. Workers check this at the next deliveries. */
  OFFSETS_RESET,
  /** The consumer group continues without the lost messages. */
  ACCEPT
}
