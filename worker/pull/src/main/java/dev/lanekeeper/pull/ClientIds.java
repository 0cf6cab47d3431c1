package dev.lanekeeper.pull;

import dev.lanekeeper.core.receive.PullClient;
import java.util.Optional;

/**
 * The names of a worker at the brokers. They contain the id of its row in the database, so that
 * others can leave it out and release its locks when it is gone.
 */
final class ClientIds {
  private static final String MARK = "#worker-";

  private ClientIds() {}

  /** Returns what a worker appends to the instance name of its client. */
  static String suffix(String workerId) {
    return MARK + workerId;
  }

  /** Returns the id of the worker that a member of the consumer group belongs to, if it has one. */
  static Optional<String> worker(String clientId) {
    int mark = clientId.lastIndexOf(MARK);
    return mark < 0 ? Optional.empty() : Optional.of(clientId.substring(mark + MARK.length()));
  }

  /**
   * Returns the name in which a worker locks queues. A broker knows a lock's owner only by this
   * text.
   */
  static String lockOwner(String workerId) {
    return PullClient.INSTANCE_PREFIX + workerId;
  }
}
