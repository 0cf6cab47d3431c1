package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads information that RocketMQ's gRPC API does not provide: the brokers' retention times, and
 * how many messages a new consumer group would skip. Not thread-safe.
 */
public final class TopicReader {

  private final Brokers brokers;
  private final Offsets offsets;

  public TopicReader(NameServers nameServers, String topic, String consumerGroup) {
    this.brokers = new Brokers(nameServers, topic);
    this.offsets = Offsets.of(nameServers, topic, consumerGroup);
  }

  /**
   * Returns the retention time of each broker.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public List<BrokerRetention> retentionTimes() throws IOException {
    return brokers.request((broker, _, connection) ->
        List.of(new BrokerRetention(broker, BrokerConfig.read(connection).retention())));
  }

  /** The retention time of one broker. Immutable. */
  public record BrokerRetention(String broker, Duration time) {}

  /**
   * Returns how many messages the group would skip in queues in which it has no offset yet.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public long skipped() throws IOException {
    return brokers.request(this::skipped).stream().mapToLong(Long::longValue).sum();
  }

  private List<Long> skipped(String broker, int queues, RemotingConnection connection)
      throws IOException {
    List<Long> skipped = new ArrayList<>();
    for (int queue = 0; queue < queues; queue++) {
      if (offsets.next(connection, queue).isEmpty()) {
        // Without an offset, the group would start at the last message and skip all earlier ones.
        long last = offsets.end(connection, queue) - 1;
        skipped.add(Math.max(0, last - offsets.begin(connection, queue)));
      }
    }
    return skipped;
  }
}
