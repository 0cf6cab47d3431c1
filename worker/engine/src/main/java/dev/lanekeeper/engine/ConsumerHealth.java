package dev.lanekeeper.engine;

/**
 * A snapshot of a consumer's health. The counts cover the whole consumer group, lag by a few
 * seconds, and are 0 before the start. Immutable.
 */
public interface ConsumerHealth {
  /** What a consumer is doing. */
  enum State {
    /** It was not started, or has stopped. */
    STOPPED,
    /** It connects to the broker. */
    STARTING,
    /** It receives and processes messages. */
    RECEIVING,
    /** Its consumer group is paused. */
    PAUSED,
    /** It waits for the database, the broker or a handler's service, and recovers by itself. */
    OUTAGE,
    /** It finishes its last messages. */
    STOPPING,
    /** A fatal error has stopped it. */
    FAILED
  }

  /** Returns what the consumer is doing. */
  State state();

  /** Returns whether the consumer is receiving or paused. Parked groups do not affect this. */
  boolean isReady();

  /** Returns false if only a restart helps: after a fatal error, or if too many threads hang. */
  boolean isAlive();

  /** Returns the number of message groups that wait for an operator. */
  long parkedGroups();

  /** Returns the number of messages that are stored for blocked groups. */
  long heldMessages();

  /** Returns the number of dead letters. */
  long deadLetters();
}
