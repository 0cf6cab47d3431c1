package dev.lanekeeper.core.message;

/** What the sequence numbers of a message group mean. */
public enum SequenceRule {
  /** Each number is the previous one plus one. A message waits for its predecessors. */
  CONSECUTIVE,
  /**
   * Numbers are versions or log positions. Gaps are normal, and a message is stale unless its
   * number exceeds the group's last one.
   */
  RISING,
  /** Numbers are not read. Messages are applied in the order of their arrival. */
  NONE
}
