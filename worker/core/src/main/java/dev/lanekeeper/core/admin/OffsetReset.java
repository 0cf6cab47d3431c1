package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Resets a consumer group's offsets, so that it receives acknowledged messages again. Not
 * thread-safe.
 */
public final class OffsetReset {
  // The errors of a broker that leaves resets to its consumers (Broker2Client.resetOffset).
  private static final int CONSUMER_NOT_ONLINE = 206;
  private static final Pattern NO_OFFSET = Pattern.compile("consumer group <.+> not exist");

  private final Brokers brokers;
  private final Offsets offsets;

  public OffsetReset(NameServers nameServers, String topic, String consumerGroup) {
    this.brokers = new Brokers(nameServers, topic);
    this.offsets = Offsets.of(nameServers, topic, consumerGroup);
  }

  /**
   * The offsets of a consumer group in one queue. Immutable.
   *
   * @param first the first message that the broker still has
   * @param next the first unacknowledged message
   * @param atTime the first message that the broker stored at or after the requested time
   */
  public record Position(String broker, int queue, long first, long next, long atTime) {

    /** Returns the queue's unique name, {@code BROKER/QUEUE}. */
    public String name() {
      return broker + "/" + queue;
    }
  }

  /**
   * Returns the names of the topic's brokers that have a master.
   *
   * @throws IOException if one of them is unreachable
   */
  public Set<String> brokers() throws IOException {
    return Set.copyOf(brokers.request((broker, _, _) -> List.of(broker)));
  }

  /**
   * Returns the group's position in each queue in which it has an offset.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public List<Position> positions(Instant time) throws IOException {
    return positions(time, _ -> false);
  }

  /**
   * Like {@link #positions(Instant)}, but includes some queues in which the group has no offset,
   * with their first message as the next one.
   */
  public List<Position> positions(Instant time, Predicate<String> includesUnread)
      throws IOException {
    return brokers.request((broker, queues, connection) -> {
      List<Position> positions = new ArrayList<>();
      for (int queue = 0; queue < queues; queue++) {
        OptionalLong next = offsets.stored(connection, queue);
        if (next.isPresent() || includesUnread.test(broker + "/" + queue)) {
          long first = offsets.begin(connection, queue);
          positions.add(
              new Position(
                  broker, queue, first, next.orElse(first), offsets.at(connection, queue, time)));
        }
      }
      return positions;
    });
  }

  /**
   * Returns the offset of the first message that the broker still has, by {@link Position#name}.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public Map<String, Long> firstOffsets() throws IOException {
    return positions(Instant.EPOCH).stream()
        .collect(Collectors.toMap(Position::name, Position::first));
  }

  /**
   * Sets the offsets at which the group continues.
   *
   * @param next the offset for each queue, by {@link Position#name}
   * @param pulls whether the group's workers run in pull mode
   * @throws IOException if a broker is unreachable or refuses or ignores the request; some queues
   *     may already be reset
   */
  public void reset(Map<String, Long> next, boolean pulls) throws IOException {
    Set<String> remaining = new TreeSet<>(next.keySet());
    brokers.request((broker, queues, connection) -> {
      Optional<BrokerConfig> config = BrokerConfig.readIfAllowed(connection);
      for (int queue = 0; queue < queues; queue++) {
        Long offset = next.get(broker + "/" + queue);
        if (offset != null) {
          reset(connection, config, queue, offset, pulls);
          remaining.remove(broker + "/" + queue);
        }
      }
      return List.of();
    });
    if (!remaining.isEmpty()) {
      throw new IOException("no broker serves the queues " + String.join(", ", remaining));
    }
  }

  /** Resets one queue. Consumers that pull also continue at an offset that is merely stored. */
  private void reset(
      RemotingConnection connection,
      Optional<BrokerConfig> config,
      int queue,
      long offset,
      boolean pulls)
      throws IOException {
    if (config.isEmpty()) {
      if (tryReset(connection, queue, offset)) {
        return;
      }
    } else if (config.get().resetsOffsets()) {
      Brokers.requireSuccess(offsets.reset(connection, queue, offset));
      return;
    }
    if (!pulls) {
      throw new IOException(
          config
                  .map(known -> "version " + known.version() + " resets offsets")
                  .orElse("the reset of queue " + queue + " had no effect. Offsets are reset")
              + " only with useServerSideResetOffset=true; set it at every broker");
    }
    offsets.store(connection, queue, offset);
  }

  /**
   * Resets a queue at a broker whose settings are unknown, and returns whether that took effect. A
   * broker that leaves resets to its consumers can report success without changing the offset.
   */
  private boolean tryReset(RemotingConnection connection, int queue, long offset)
      throws IOException {
    RemotingConnection.Response response = offsets.reset(connection, queue, offset);
    if (response.code() == CONSUMER_NOT_ONLINE || NO_OFFSET.matcher(response.remark()).find()) {
      return false;
    }
    Brokers.requireSuccess(response);
    return offsets.stored(connection, queue).equals(OptionalLong.of(offset));
  }
}
