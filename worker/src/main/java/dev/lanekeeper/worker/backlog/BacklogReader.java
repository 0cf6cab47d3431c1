package dev.lanekeeper.worker.backlog;

import dev.lanekeeper.program.broker.Endpoints;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads from the brokers how far a consumer group is in each queue of a topic. For orderly groups
 * what a broker knows is exact: the offset is that of the first message that is not acknowledged.
 * Changes nothing; for one thread.
 */
public final class BacklogReader {
  private final Brokers brokers;
  private final Offsets offsets;
  private final RetryTopicReader retryTopics;

  public BacklogReader(Endpoints nameServers, String topic, String consumerGroup) {
    this.brokers = new Brokers(nameServers, topic);
    this.offsets = new Offsets(topic, consumerGroup);
    this.retryTopics = new RetryTopicReader(nameServers, topic, consumerGroup);
  }

  /** Returns how many messages wait in the consumer group's retry topics. */
  long countRetries() throws IOException {
    return retryTopics.count();
  }

  /**
   * Asks every broker.
   *
   * @return the queues in which the group has begun
   * @throws IOException when one cannot be reached, or refuses to tell
   */
  public List<QueueState> read() throws IOException {
    return brokers.ask(this::queues);
  }

  private List<QueueState> queues(String broker, int number, RemotingConnection connection)
      throws IOException {
    List<QueueState> queues = new ArrayList<>();
    for (int queue = 0; queue < number; queue++) {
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
