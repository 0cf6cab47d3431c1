package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a broker has in one queue. Immutable.
 *
 * @param name the queue's unique name, {@code BROKER/QUEUE}
 * @param isWritable whether the broker accepts new messages of the topic
 * @param begin the offset of the first message that has not expired
 * @param end the offset after the last message
 * @param bornAt the creation times of the requested messages that the broker has returned, by
 *     offset
 * @param failure why the broker has not returned a requested message below the end
 */
public record QueueContent(
    String name,
    boolean isWritable,
    long begin,
    long end,
    Map<Long, Instant> bornAt,
    Optional<String> failure) {

  public QueueContent {
    bornAt = Map.copyOf(bornAt);
  }

  /** Asks the brokers about messages. */
  @FunctionalInterface
  public interface Reader {
    /**
     * Returns those of the given queues that are in the topic's route.
     *
     * @param offsets the requested messages, by the name of their queue
     * @throws IOException if a broker is unreachable or refuses the request
     */
    List<QueueContent> read(Map<String, List<Long>> offsets) throws IOException;
  }

  /** Returns a reader that asks the masters of a topic. It is not thread-safe. */
  public static Reader reader(NameServers nameServers, String topic, String consumerGroup) {
    return new QueueContentReader(
        new Brokers(nameServers, topic), Offsets.of(nameServers, topic, consumerGroup));
  }
}
