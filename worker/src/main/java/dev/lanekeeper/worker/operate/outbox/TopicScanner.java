package dev.lanekeeper.worker.operate.outbox;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.admin.BrokerConfig;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.Offsets;
import dev.lanekeeper.core.admin.RemotingConnection;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Reads the messages of a topic from its brokers, without a consumer group. Thread-safe. */
public final class TopicScanner {
  private static final int VIEW_MESSAGE = 33;
  private static final int QUERY_CONSUME_QUEUE = 321;
  private static final int PAGE_SIZE = 256;

  private final Brokers brokers;
  private final Offsets offsets;
  private final String topic;

  public TopicScanner(NameServers nameServers, String topic) {
    this.brokers = new Brokers(nameServers, topic);
    this.topic = nameServers.qualify(topic);
    this.offsets = new Offsets(this.topic, "");
  }

  /**
   * What was read from one broker. Immutable.
   *
   * @param isComplete false if the broker may have deleted some of the requested messages
   */
  public record BrokerScan(String broker, long messages, boolean isComplete) {}

  /**
   * Passes each message that was stored since a time to a receiver.
   *
   * @throws IOException if a broker has no master, is unreachable or refuses a request
   */
  public List<BrokerScan> scan(Instant since, Instant now, Consumer<StoredMessage> receiver)
      throws IOException {
    brokers.requireMasters();
    return brokers.request((broker, queues, connection) -> {
      Optional<BrokerConfig> config = BrokerConfig.readIfAllowed(connection);
      boolean hasOlder = false;
      boolean hasAll = true;
      long messages = 0;
      for (int queue = 0; queue < queues; queue++) {
        long begin = offsets.begin(connection, queue);
        long first = Math.max(begin, offsets.at(connection, queue, since));
        long end = offsets.end(connection, queue);
        hasOlder |= first > begin;
        hasAll &= begin == 0 || first > begin;
        messages += end - first;
        scan(connection, queue, first, end, receiver);
      }
      // A broker deletes the oldest part of a log that all queues share. Without its settings,
      // an older message in any queue therefore shows that the period is retained.
      boolean isRetained =
          config.map(known -> since.plus(known.retention()).isAfter(now)).orElse(hasOlder);
      return List.of(new BrokerScan(broker, messages, isRetained || hasAll));
    });
  }

  private void scan(
      RemotingConnection connection,
      int queue,
      long first,
      long end,
      Consumer<StoredMessage> receiver)
      throws IOException {
    for (long next = first; next < end; ) {
      Map<String, String> page =
          Map.of(
              "topic", topic,
              "queueId", Integer.toString(queue),
              "index", Long.toString(next),
              "count", Long.toString(Math.min(PAGE_SIZE, end - next)));
      JsonNode entries =
          Brokers.requireSuccess(connection.request(QUERY_CONSUME_QUEUE, page))
              .json()
              .path("queueData");
      if (entries.isEmpty()) {
        throw new IOException("offset " + next + " of queue " + queue + " cannot be read");
      }
      for (JsonNode entry : entries) {
        Map<String, String> position =
            Map.of("topic", topic, "offset", entry.path("physicOffset").asString(""));
        receiver.accept(
            StoredMessage.decode(
                Brokers.requireSuccess(connection.request(VIEW_MESSAGE, position)).body()));
      }
      next += entries.size();
    }
  }
}
