package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reports the messages that a proxy has moved to the consumer group's dead-letter topic. They have
 * no row in the database, and with a filter their gap in the offsets looks ordinary. They count
 * until an operator moves the group's offset in that topic. One thread runs this task; any thread
 * may read its result.
 */
public final class DeadLetterWatch implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(DeadLetterWatch.class);

  /** The proxy uses one queue on each broker. */
  private static final int QUEUE = 0;

  /** Fewer failures in a row are a restart or a failover, which other parts report. */
  private static final int FAILURES_BEFORE_WARNING = 10;

  private final Brokers brokers;
  private final Offsets offsets;
  private final Consumer<String> onMore;
  private volatile OptionalLong count = OptionalLong.empty();
  private long failedReads;

  /** The dead letters of one broker, and the time at which the first of them was sent. */
  private record Letters(long count, Optional<Instant> sentAt) {}

  /**
   * Creates the task.
   *
   * @param onMore receives a description of the dead letters when their number has grown
   */
  public DeadLetterWatch(
      NameServers nameServers, String topic, String consumerGroup, Consumer<String> onMore) {
    this.onMore = onMore;
    String group = nameServers.qualify(consumerGroup);
    this.brokers = new Brokers(nameServers, topic);
    this.offsets = new Offsets("%DLQ%" + group, group);
  }

  @Override
  public void run() {
    try {
      update();
      failedReads = 0;
    } catch (IOException | RuntimeException unavailable) {
      log.atLevel(++failedReads == FAILURES_BEFORE_WARNING ? Level.WARN : Level.DEBUG)
          .log(
              "cannot read {}, so messages that the proxy moves there are not reported: {}."
                  + " With access control, allow this worker to read that topic",
              offsets.topic(),
              unavailable.getMessage());
    }
  }

  private void update() throws IOException {
    brokers.requireMasters(); // Otherwise the count would drop during a failover.
    List<Letters> found = brokers.request((broker, queues, connection) -> read(connection));
    long before = count.orElse(0);
    long now = found.stream().mapToLong(Letters::count).sum();
    count = OptionalLong.of(now);
    String since =
        found.stream()
            .flatMap(letters -> letters.sentAt().stream())
            .min(Instant::compareTo)
            .map(time -> ", the first of them sent at " + time)
            .orElse("");
    if (now > before) {
      onMore.accept(offsets.topic() + " has " + CountText.of(now, "message") + since);
    }
  }

  private List<Letters> read(RemotingConnection connection) throws IOException {
    long end = offsets.end(connection, QUEUE);
    if (end <= 0) {
      return List.of();
    }
    long first =
        Math.max(offsets.stored(connection, QUEUE).orElse(0), offsets.begin(connection, QUEUE));
    return first < end
        ? List.of(new Letters(end - first, offsets.bornAt(connection, QUEUE, first)))
        : List.of();
  }

  /** Returns the offset after the last dead letter of each broker; none if they cannot be asked. */
  public Map<String, Long> endOffsets() {
    try {
      return brokers
          .request(
              (broker, queues, connection) ->
                  List.of(Map.entry(broker, Math.max(0, offsets.end(connection, QUEUE)))))
          .stream()
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    } catch (IOException | RuntimeException unavailable) {
      log.debug("cannot read {}", offsets.topic(), unavailable);
      return Map.of();
    }
  }

  /** Returns when the earliest of the dead letters at these offsets was sent, if a broker tells. */
  public Optional<Instant> sentAt(Map<String, Long> letters) {
    try {
      return brokers
          .request(
              (broker, queues, connection) -> {
                Long offset = letters.get(broker);
                return offset == null
                    ? List.<Instant>of()
                    : offsets.bornAt(connection, QUEUE, offset).stream().toList();
              })
          .stream()
          .min(Instant::compareTo);
    } catch (IOException | RuntimeException unavailable) {
      log.debug("cannot read {}", offsets.topic(), unavailable);
      return Optional.empty();
    }
  }

  /** Returns the number of dead letters; empty before the first reading. */
  public OptionalLong count() {
    return count;
  }
}
