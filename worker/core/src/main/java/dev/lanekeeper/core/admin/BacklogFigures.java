package dev.lanekeeper.core.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a worker knows about its backlog, from the last reading. If only some queues are known, a
 * problem in them still shows, but their zero is not the zero of the topic. Immutable.
 *
 * @param queues the queues that were read
 * @param hasAllQueues whether no other queue can have messages
 * @param hasAllTimes whether the brokers have returned each of the messages that were requested
 * @param retries the number of messages in the retry topics; empty if it is unknown
 * @param blocked how many of these queues are blocked
 */
public record BacklogFigures(
    List<QueueState> queues,
    boolean hasAllQueues,
    boolean hasAllTimes,
    OptionalLong retries,
    int blocked) {

  static final BacklogFigures UNKNOWN =
      new BacklogFigures(List.of(), false, false, OptionalLong.empty(), 0);

  public BacklogFigures {
    queues = List.copyOf(queues);
  }

  /** Returns these figures for a topic that has further queues, such as on a missing broker. */
  public BacklogFigures withHiddenQueues() {
    return new BacklogFigures(queues, false, hasAllTimes, retries, blocked);
  }

  /**
   * Returns the number of unacknowledged messages; empty unless all queues are counted. Unknown
   * retries are left out, because a user may have rights only on the topic and its group.
   */
  public OptionalLong backlog() {
    return hasAllQueues
        ? OptionalLong.of(queues.stream().mapToLong(QueueState::backlog).sum() + retries.orElse(0))
        : OptionalLong.empty();
  }

  /** Returns when the producer created the oldest message whose time is known. */
  public Optional<Instant> oldest() {
    return queues.stream().flatMap(queue -> queue.oldest().stream()).min(Instant::compareTo);
  }

  /** Returns the longest known {@linkplain QueueState#waited wait}, or zero. */
  public Duration longestWait() {
    return queues.stream()
        .flatMap(queue -> queue.waited().stream())
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }
}
