package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.config.StartFrom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses where a consumer group starts in each queue from which it has never received. Otherwise
 * RocketMQ chooses an offset near the end at the first receive call (see {@code
 * PopMessageProcessor.getInitOffset} in RocketMQ 5.5.0). Not thread-safe.
 */
public final class StartOffsets {
  private static final Logger log = LoggerFactory.getLogger(StartOffsets.class);

  private final Brokers brokers;
  private final Offsets offsets;

  public StartOffsets(NameServers nameServers, String topic, String consumerGroup) {
    this.brokers = new Brokers(nameServers, topic);
    this.offsets = Offsets.of(nameServers, topic, consumerGroup);
  }

  /**
   * The offsets of one queue. Immutable.
   *
   * @param name the queue's unique name, {@code BROKER/QUEUE}
   * @param begin the first message that the broker still has
   * @param end the offset after the last message
   * @param next the group's offset, or {@code begin} if it has none
   */
  public record Queue(String name, long begin, long end, long next) {}

  /**
   * Returns the offsets of all queues.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public List<Queue> read() throws IOException {
    return brokers.request((broker, count, connection) -> {
      List<Queue> queues = new ArrayList<>();
      for (int queue = 0; queue < count; queue++) {
        OptionalLong stored = offsets.stored(connection, queue);
        long begin = offsets.begin(connection, queue);
        long end = offsets.end(connection, queue);
        queues.add(new Queue(broker + "/" + queue, begin, end, stored.orElse(begin)));
      }
      return queues;
    });
  }

  /**
   * Stores a start offset for each queue in which the group has none, and logs the result.
   *
   * @param start where a new group starts. A group that has received before starts at the first
   *     message of an added queue
   * @param receivedBefore whether the group has received messages before. Such a group already has
   *     offsets, so a failure to store them is only logged
   * @throws IOException if the offsets of a new group cannot be stored
   */
  public void ensureStored(StartFrom start, BooleanSupplier receivedBefore) throws IOException {
    try {
      boolean skips = start == StartFrom.END && !receivedBefore.getAsBoolean();
      long waiting = store(skips ? StartFrom.END : StartFrom.FIRST);
      if (waiting > 0) {
        log.info(
            "consumer group '{}' is new: it starts {} of {}",
            offsets.consumerGroup(),
            skips ? "after the last" : "at the first",
            CountText.of(waiting, "message"));
      }
    } catch (IOException cause) {
      if (!receivedBefore.getAsBoolean()) {
        throw new IOException(
            "the start offset of the new consumer group '"
                + offsets.consumerGroup()
                + "' cannot be set"
                + (start != StartFrom.END ? ", so it could skip messages: " : ": ")
                + cause.getMessage(),
            cause);
      }
      log.warn(
          "the offsets of consumer group '{}' cannot be checked; it continues where it stopped: {}",
          offsets.consumerGroup(),
          cause.getMessage());
    }
  }

  /**
   * Stores a start offset for each queue in which the group has none. If two workers do this
   * concurrently, one may undo the other's progress, which only causes redeliveries.
   *
   * @return the number of messages in the queues that were new to the group
   * @throws IOException if a broker is unreachable or refuses the request
   */
  long store(StartFrom start) throws IOException {
    brokers.requireMasters();
    return brokers.request((_, queues, connection) -> store(start, queues, connection)).stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  private List<Long> store(StartFrom start, int queues, RemotingConnection connection)
      throws IOException {
    List<Long> waiting = new ArrayList<>();
    for (int queue = 0; queue < queues; queue++) {
      if (offsets.stored(connection, queue).isEmpty()) {
        long begin = offsets.begin(connection, queue);
        long end = offsets.end(connection, queue);
        offsets.store(connection, queue, start == StartFrom.END ? end : begin);
        waiting.add(end - begin);
      }
    }
    return waiting;
  }
}
