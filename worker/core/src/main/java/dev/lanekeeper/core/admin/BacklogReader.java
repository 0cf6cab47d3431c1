package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.admin.Offsets.IndexEntry;
import dev.lanekeeper.core.admin.Offsets.Times;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * Reads a consumer group's offset in each queue of a topic. For an ordered group, this is exactly
 * the offset of the first unacknowledged message. Not thread-safe.
 */
public final class BacklogReader implements Backlog {
  private final Brokers brokers;
  private final Offsets offsets;
  private final MessageTimesCache times;
  private final RetryTopicReader retryTopics;
  private final Optional<TagCodes> tags;
  private final boolean readsClassicRetries;

  /**
   * @param readsClassicRetries whether the consumer applies the retries of an old listener
   */
  public BacklogReader(
      NameServers nameServers,
      String topic,
      String consumerGroup,
      FilterExpression filter,
      boolean readsClassicRetries) {
    this.tags = TagCodes.of(filter);
    this.readsClassicRetries = readsClassicRetries;
    this.brokers = new Brokers(nameServers, topic);
    this.offsets = Offsets.of(nameServers, topic, consumerGroup);
    this.times = new MessageTimesCache(offsets);
    this.retryTopics = new RetryTopicReader(nameServers, topic, consumerGroup);
  }

  @Override
  public long countRetries() throws IOException {
    return retryTopics.read(0).stream()
        .filter(queue -> !(queue.isClassic() && readsClassicRetries))
        .mapToLong(RetryTopicReader.RetryQueue::messages)
        .sum();
  }

  @Override
  public Reading read() throws IOException {
    times.beginReading();
    List<String> brokerFailures = new ArrayList<>();
    List<String> timeFailures = new ArrayList<>();
    List<QueueState> queues =
        brokers.requestReachable(
            (broker, count, connection) -> queues(broker, count, connection, timeFailures::add),
            failure -> brokerFailures.add(String.valueOf(failure.getMessage())));
    return new Reading(
        queues, brokerFailures.stream().findFirst(), timeFailures.stream().findFirst());
  }

  private List<QueueState> queues(
      String broker, int queueCount, RemotingConnection connection, Consumer<String> onUnknownTime)
      throws IOException {
    List<QueueState> queues = new ArrayList<>();
    for (int queue = 0; queue < queueCount; queue++) {
      OptionalLong next = offsets.next(connection, queue);
      if (next.isPresent()) {
        long end = offsets.end(connection, queue);
        var state = new QueueState(broker, queue, end, next.getAsLong(), Optional.empty());
        try {
          queues.add(withTimes(state, connection));
        } catch (UnreadableMessageException unknown) {
          onUnknownTime.accept("queue " + state.name() + ": " + unknown.getMessage());
          queues.add(state);
        }
      }
    }
    return queues;
  }

  private QueueState withTimes(QueueState state, RemotingConnection connection) throws IOException {
    if (state.backlog() == 0) {
      return state.withTimes(Optional.empty(), tags.map(_ -> Duration.ZERO));
    }
    IndexEntry first = offsets.entry(connection, state.queue(), state.consumerOffset());
    Instant bornAt = times.get(state.broker(), connection, first, state.endOffset()).bornAt();
    if (tags.isEmpty()) {
      return state.withTimes(Optional.of(bornAt), Optional.empty());
    }
    Optional<IndexEntry> wanted =
        tags.get().includes(first.tagCode())
            ? Optional.of(first)
            : offsets.firstEntry(connection, state.queue(), state.consumerOffset(), tags.get());
    Duration waited =
        wanted.isPresent()
            ? age(times.get(state.broker(), connection, wanted.get(), state.endOffset()))
            : Duration.ZERO;
    return state.withTimes(Optional.of(bornAt), Optional.of(waited));
  }

  private static Duration age(Times message) {
    return Duration.between(message.storedAt(), Instant.now());
  }
}
