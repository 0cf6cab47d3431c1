package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads a consumer group's offset in each queue of a topic. For an ordered group, this is exactly
 * the offset of the first unacknowledged message. Not thread-safe.
 */
public final class BacklogReader {
  private final Brokers brokers;
  private final Offsets offsets;
  private final RetryTopicReader retryTopics;
  private final boolean readsClassicRetries;

  /**
   * @param readsClassicRetries whether the consumer applies the retries of an old listener
   */
  public BacklogReader(
      NameServers nameServers, String topic, String consumerGroup, boolean readsClassicRetries) {
    this.readsClassicRetries = readsClassicRetries;
    this.brokers = new Brokers(nameServers, topic);
    this.offsets = Offsets.of(nameServers, topic, consumerGroup);
    this.retryTopics = new RetryTopicReader(nameServers, topic, consumerGroup);
  }

  /** Returns how many messages wait in retry topics that the consumer does not read. */
  long countRetries() throws IOException {
    return retryTopics.read(0).stream()
        .filter(queue -> !(queue.isClassic() && readsClassicRetries))
        .mapToLong(RetryTopicReader.RetryQueue::messages)
        .sum();
  }

  /**
   * Returns the state of each queue in which the group has an offset.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public List<QueueState> read() throws IOException {
    return brokers.request(this::queues);
  }

  private List<QueueState> queues(String broker, int queueCount, RemotingConnection connection)
      throws IOException {
    List<QueueState> queues = new ArrayList<>();
    for (int queue = 0; queue < queueCount; queue++) {
      OptionalLong acknowledged = offsets.next(connection, queue);
      if (acknowledged.isPresent()) {
        long next = acknowledged.getAsLong();
        long sent = offsets.end(connection, queue);
        Optional<Instant> oldest =
            next < sent ? offsets.bornAt(connection, queue, next) : Optional.empty();
        queues.add(new QueueState(broker, queue, sent, next, oldest));
      }
    }
    return queues;
  }
}
