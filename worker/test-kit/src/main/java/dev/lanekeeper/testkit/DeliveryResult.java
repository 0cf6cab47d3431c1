package dev.lanekeeper.testkit;

/** The result of delivering a message to a {@link TestConsumer}. */
public enum DeliveryResult {
  /** The handler's changes are committed. */
  APPLIED,
  /** The message was known, so the handler did not run. */
  DUPLICATE,
  /** The message is stored, because it came before its predecessor or its group is blocked. */
  HELD,
  /** The message's group waits for an operator. {@link TestConsumer#failures} has the cause. */
  PARKED,
  /** The message is a dead letter. */
  DEAD_LETTERED,
  /** The message is stale or of an ignored type, so the handler did not run. */
  SKIPPED
}
