package dev.lanekeeper.core.process;

/**
 * The most messages that may share a transaction. Immutable.
 *
 * @param usual the limit unless a quick handler has a backlog
 * @param largest the limit in that case
 */
public record BatchLimits(int usual, int largest) {
  /** Returns a limit that does not depend on the load. */
  public static BatchLimits fixed(int messages) {
    return new BatchLimits(messages, messages);
  }
}
