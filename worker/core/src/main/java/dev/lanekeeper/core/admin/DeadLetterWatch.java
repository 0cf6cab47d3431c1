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

  private final Brokers brokers;
  private final Offsets offsets;
  private final Consumer<String> onMore;
  private final ReadFailureLog failures;
  private volatile OptionalLong count = OptionalLong.empty();
  private long lastCount;

  /** The dead letters of one broker, and the offset of the first of them. */
  private record Letters(String broker, long first, long count) {}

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
    this.failures =
        ReadFailureLog.delayed(
            log,
            offsets.topic(),
            "messages that the proxy moves there are not reported (with access control, allow this"
                + " worker to read that topic)");
  }

  @Override
  public void run() {
    try {
      update();
      failures.succeeded();
    } catch (IOException | RuntimeException unavailable) {
      count = OptionalLong.empty();
      failures.failed(unavailable);
    }
  }

  private void update() throws IOException {
    brokers.requireMasters(); // Otherwise the count would drop during a failover.
    List<Letters> found = brokers.request((broker, _, connection) -> read(broker, connection));
    long now = found.stream().mapToLong(Letters::count).sum();
    count = OptionalLong.of(now);
    if (now > lastCount) {
      String since =
          sentAt(found.stream().collect(Collectors.toMap(Letters::broker, Letters::first)))
              .map(time -> ", the first of them sent at " + time)
              .orElse("");
      onMore.accept(offsets.topic() + " has " + CountText.of(now, "message") + since);
    }
    lastCount = now;
  }

  private List<Letters> read(String broker, RemotingConnection connection) throws IOException {
    long end = offsets.end(connection, QUEUE);
    if (end <= 0) {
      return List.of();
    }
    long first =
        Math.max(offsets.stored(connection, QUEUE).orElse(0), offsets.begin(connection, QUEUE));
    return first < end ? List.of(new Letters(broker, first, end - first)) : List.of();
  }

  /** Returns the offset after the last dead letter of each broker; none if they cannot be asked. */
  public Map<String, Long> endOffsets() {
    try {
      return brokers
          .request((broker, _, connection) ->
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
          .request((broker, _, connection) -> {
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

  /** Returns the number of dead letters; empty unless the last reading succeeded. */
  public OptionalLong count() {
    return count;
  }
}
