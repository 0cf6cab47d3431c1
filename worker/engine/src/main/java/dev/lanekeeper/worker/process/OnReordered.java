package dev.lanekeeper.worker.process;

/** What happens to a message that a later one of its group has overtaken in another queue. */
public enum OnReordered {
  /** The message is reported, and applied late. */
  APPLY,

  /** The message is reported, and its group waits for an operator. */
  PARK
}
