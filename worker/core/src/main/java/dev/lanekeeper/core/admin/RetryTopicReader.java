package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Finds messages in the retry topics of a consumer group. A broker moves a message there if it was
 * delivered without FIFO ordering and then not acknowledged. Ordered receive calls never read these
 * topics. Thread-safe.
 */
public final class RetryTopicReader {
  private final Brokers brokers;
  private final String classicTopic;
  private final List<Offsets> retryTopics;

  public RetryTopicReader(NameServers nameServers, String topic, String consumerGroup) {
    this.brokers = new Brokers(nameServers, topic);
    String group = nameServers.qualify(consumerGroup);
    String qualifiedTopic = nameServers.qualify(topic);
    // Brokers with enableRetryTopicV2 join group and topic with "+" instead of "_". The classic
    // client's retry topic has only the name of the group.
    this.classicTopic = "%RETRY%" + group;
    this.retryTopics =
        Stream.of("_" + qualifiedTopic, "+" + qualifiedTopic, "")
            .map(suffix -> new Offsets(classicTopic + suffix, group))
            .toList();
  }

  /**
   * The messages that wait in one queue of a retry topic.
   *
   * @param oldest the earliest send time among the inspected messages
   * @param isClassic whether a listener of the classic client has left the messages
   */
  public record RetryQueue(
      String topic, long messages, Optional<Instant> oldest, boolean isClassic) {}

  /**
   * Returns the queues with waiting messages.
   *
   * @param maxInspected how many messages of each queue are read to find the earliest send time
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public List<RetryQueue> read(int maxInspected) throws IOException {
    return brokers.request((_, queues, connection) -> {
      List<RetryQueue> found = new ArrayList<>();
      for (Offsets offsets : retryTopics) {
        found.addAll(read(connection, offsets, queues, maxInspected));
      }
      return found;
    });
  }

  private List<RetryQueue> read(
      RemotingConnection connection, Offsets offsets, int maxQueues, int maxInspected)
      throws IOException {
    List<RetryQueue> found = new ArrayList<>();
    for (int queue = 0; queue < maxQueues; queue++) {
      OptionalLong stored = offsets.stored(connection, queue);
      if (stored.isEmpty()) {
        // The broker stores an offset for each retry queue that it creates, so the first queue
        // without an offset ends the search. A retry topic usually has only one queue.
        break;
      }
      long first = Math.max(stored.getAsLong(), offsets.begin(connection, queue));
      long count = offsets.end(connection, queue) - first;
      List<Instant> sendTimes = new ArrayList<>();
      for (long i = 0; i < Math.min(count, maxInspected); i++) {
        offsets.bornAt(connection, queue, first + i).ifPresent(sendTimes::add);
      }
      if (count > 0) {
        found.add(
            new RetryQueue(
                offsets.topic(),
                count,
                sendTimes.stream().min(Instant::compareTo),
                offsets.topic().equals(classicTopic)));
      }
    }
    return found;
  }
}
