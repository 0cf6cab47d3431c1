package dev.lanekeeper.core.admin;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The unacknowledged messages of a consumer group in one topic, as the brokers know them. */
public interface Backlog {

  /**
   * What the brokers have answered. Immutable.
   *
   * @param queues each queue in which the group has an offset, except those of failed brokers
   * @param brokerFailure why the queues of a broker are left out
   * @param timeFailure why the time of a waiting message is unknown
   */
  record Reading(
      List<QueueState> queues, Optional<String> brokerFailure, Optional<String> timeFailure) {
    public Reading {
      queues = List.copyOf(queues);
    }

    /** Creates a reading in which nothing has failed. */
    public Reading(List<QueueState> queues) {
      this(queues, Optional.empty(), Optional.empty());
    }
  }

  /**
   * Reads the queues. A failure in one of them does not hide the others.
   *
   * @throws IOException if no NameServer returns the route
   */
  Reading read() throws IOException;

  /** Returns how many messages wait in retry topics that the consumer does not read. */
  long countRetries() throws IOException;
}
