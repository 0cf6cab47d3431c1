package dev.lanekeeper.engine;

import java.util.Optional;

/**
 * A snapshot of a consumer's health. The counts cover the whole consumer group, lag by a few
 * seconds, and are 0 until the consumer has started. Immutable.
 */
public interface ConsumerHealth {
  /** What a consumer is doing. */
  enum State {
    /** The consumer was not started, or has stopped. */
    STOPPED,
    /** The consumer is connecting to the broker. */
    STARTING,
    /** The consumer is receiving and processing messages. */
    RECEIVING,
    /** The consumer group is paused. */
    PAUSED,
    /**
     * The consumer is waiting for the database, the broker or a handler's service, and recovers by
     * itself.
     */
    OUTAGE,
    /** The consumer is finishing its current messages before it stops. */
    STOPPING,
    /** A fatal error has stopped the consumer. */
    FAILED
  }

  /** Returns what the consumer is doing. */
  State state();

  /** Returns whether the consumer is receiving or paused. Parked groups do not affect this. */
  boolean isReady();

  /** Returns false if only a restart helps: after a fatal error, or if too many threads hang. */
  boolean isAlive();

  /**
   * Returns why the consumer cannot start, while it connects in the background, or why it has
   * paused by itself.
   */
  Optional<String> problem();

  /** Returns the number of message groups that wait for an operator. */
  long parkedGroups();

  /** Returns the number of held messages. */
  long heldMessages();

  /** Returns the number of dead letters. */
  long deadLetters();
}
