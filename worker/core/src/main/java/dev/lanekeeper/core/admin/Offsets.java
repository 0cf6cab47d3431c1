package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The broker requests that read and change the offsets of a topic and consumer group. Immutable.
 */
public record Offsets(String topic, String consumerGroup) {
  private static final int QUERY_CONSUMER_OFFSET = 14;
  private static final int UPDATE_CONSUMER_OFFSET = 15;
  private static final int SEARCH_OFFSET_BY_TIMESTAMP = 29;
  private static final int RESET_OFFSET = 222;
  private static final int GET_MAX_OFFSET = 30;
  private static final int GET_MIN_OFFSET = 31;
  private static final int QUERY_CONSUME_QUEUE = 321;
  private static final int VIEW_MESSAGE = 33;
  private static final int NOT_FOUND = 22;

  /**
   * The byte position of the creation time ("born timestamp") in a stored message. See {@code
   * MessageDecoder} in RocketMQ 5.5.0.
   */
  private static final int BORN_TIMESTAMP_POSITION = 40;

  private static final int LOG_OFFSET_POSITION = 28;
  private static final int FLAGS_POSITION = 36;
  private static final int BORN_HOST_IPV6_FLAG = 1 << 4;

  /**
   * How many messages are searched for one that passes a filter. A receive call searches as many,
   * and moves the group's offset past them if none passes ({@code maxFilterMessageSize}).
   */
  private static final int MAX_FILTERED = 800;

  static Offsets of(NameServers nameServers, String topic, String consumerGroup) {
    return new Offsets(nameServers.qualify(topic), nameServers.qualify(consumerGroup));
  }

  /**
   * Returns the offset at which the group continues. A new group starts at the first message if the
   * broker still has it in memory. Otherwise it starts near the end, and the result is empty.
   */
  OptionalLong next(RemotingConnection connection, int queue) throws IOException {
    return request(connection, group(queue));
  }

  /** Returns the group's stored offset; empty before the group's first receive call. */
  OptionalLong stored(RemotingConnection connection, int queue) throws IOException {
    Map<String, String> fields = group(queue);
    fields.put("setZeroIfNotFound", "false");
    return request(connection, fields);
  }

  private static OptionalLong request(RemotingConnection connection, Map<String, String> fields)
      throws IOException {
    RemotingConnection.Response response = connection.request(QUERY_CONSUMER_OFFSET, fields);
    return response.code() == NOT_FOUND ? OptionalLong.empty() : OptionalLong.of(offset(response));
  }

  /** Stores the offset at which the group continues. */
  void store(RemotingConnection connection, int queue, long offset) throws IOException {
    Map<String, String> fields = group(queue);
    fields.put("commitOffset", Long.toString(offset));
    Brokers.requireSuccess(connection.request(UPDATE_CONSUMER_OFFSET, fields));
  }

  /**
   * Asks the broker to reset the group's offset. Unlike {@link #store}, this also clears the
   * broker's state of messages in flight.
   */
  RemotingConnection.Response reset(RemotingConnection connection, int queue, long offset)
      throws IOException {
    Map<String, String> fields = new HashMap<>(queue(queue));
    fields.put("group", consumerGroup);
    fields.put("offset", Long.toString(offset));
    fields.put("timestamp", "-1");
    // A broker without useServerSideResetOffset ignores the offset. With force, it would send its
    // classic consumers to the end of every queue (Broker2Client.resetOffset).
    fields.put("isForce", "false");
    return connection.request(RESET_OFFSET, fields);
  }

  private Map<String, String> group(int queue) {
    Map<String, String> fields = new HashMap<>(queue(queue));
    fields.put("consumerGroup", consumerGroup);
    return fields;
  }

  /** Returns the offset after the last message. */
  public long end(RemotingConnection connection, int queue) throws IOException {
    return offset(connection.request(GET_MAX_OFFSET, queue(queue)));
  }

  /** Returns the offset of the first message that the broker still has. */
  public long begin(RemotingConnection connection, int queue) throws IOException {
    return offset(connection.request(GET_MIN_OFFSET, queue(queue)));
  }

  /** Returns the offset of the first message that was stored at or after the given time. */
  public long at(RemotingConnection connection, int queue, Instant time) throws IOException {
    Map<String, String> fields = new HashMap<>(queue(queue));
    fields.put("timestamp", Long.toString(time.toEpochMilli()));
    fields.put("boundaryType", "LOWER");
    return offset(connection.request(SEARCH_OFFSET_BY_TIMESTAMP, fields));
  }

  /** When the producer created a message and when the broker stored it, each by its own clock. */
  record Times(Instant bornAt, Instant storedAt) {}

  /**
   * Returns when the producer created a message; empty if the broker does not return the message.
   */
  Optional<Instant> bornAt(RemotingConnection connection, int queue, long offset)
      throws IOException {
    return timesOfFirst(connection, queue, offset, TagCodes.ALL).map(Times::bornAt);
  }

  /**
   * Returns the times of the first message at or after an offset that has one of the tags; empty if
   * the broker returns none.
   */
  Optional<Times> timesOfFirst(RemotingConnection connection, int queue, long offset, TagCodes tags)
      throws IOException {
    Map<String, String> range = new HashMap<>(queue(queue));
    range.put("index", Long.toString(offset));
    range.put("count", Integer.toString(tags.equals(TagCodes.ALL) ? 1 : MAX_FILTERED));
    RemotingConnection.Response index = connection.request(QUERY_CONSUME_QUEUE, range);
    if (index.code() != 0 || index.body().length == 0) {
      return Optional.empty();
    }
    Optional<String> offsetInLog =
        index
            .json()
            .path("queueData")
            .valueStream()
            .filter(entry -> tags.includes(entry.path("tagsCode").asLong(0)))
            .map(entry -> entry.path("physicOffset").asString(""))
            .findFirst();
    if (offsetInLog.isEmpty()) {
      return Optional.empty();
    }
    RemotingConnection.Response message =
        connection.request(VIEW_MESSAGE, Map.of("topic", topic, "offset", offsetInLog.get()));
    ByteBuffer stored = ByteBuffer.wrap(message.body());
    return message.code() == 0 && isAt(stored, offsetInLog.get())
        ? Optional.of(times(stored))
        : Optional.empty();
  }

  /**
   * If the log's very first message has just expired, the broker returns the oldest one that it
   * still has ({@code CommitLog.getMessage}).
   */
  private static boolean isAt(ByteBuffer message, String offsetInLog) {
    return Long.toString(message.getLong(LOG_OFFSET_POSITION)).equals(offsetInLog);
  }

  /** The producer's address and port lie between the two times. */
  static Times times(ByteBuffer message) {
    int addressBytes = (message.getInt(FLAGS_POSITION) & BORN_HOST_IPV6_FLAG) == 0 ? 4 : 16;
    int storeTimePosition = BORN_TIMESTAMP_POSITION + Long.BYTES + addressBytes + Integer.BYTES;
    return new Times(
        Instant.ofEpochMilli(message.getLong(BORN_TIMESTAMP_POSITION)),
        Instant.ofEpochMilli(message.getLong(storeTimePosition)));
  }

  private Map<String, String> queue(int queue) {
    return Map.of("topic", topic, "queueId", Integer.toString(queue));
  }

  private static long offset(RemotingConnection.Response response) throws IOException {
    return Brokers.requireSuccess(response).fields().path("offset").asLong();
  }
}
