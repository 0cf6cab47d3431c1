package dev.lanekeeper.engine;

import java.util.List;

/** One consumer of a {@link Lanekeeper}, whether or not it is running. Thread-safe. */
public interface LaneConsumer {
  /** Returns the topic from which this consumer receives. */
  String topic();

  /** Returns this consumer's RocketMQ consumer group. */
  String consumerGroup();

  /**
   * Returns this consumer's current health from memory, without waiting for the database or the
   * broker.
   */
  ConsumerHealth health();

  /**
   * Reads the names of the parked message groups.
   *
   * @throws LanekeeperException if the database is unavailable
   */
  List<String> parkedGroups();

  /**
   * Returns the actions that an operator can take on this consumer, such as pausing it. Each action
   * is recorded with the given author and reason.
   */
  Operations operations(String author, String reason);
}
