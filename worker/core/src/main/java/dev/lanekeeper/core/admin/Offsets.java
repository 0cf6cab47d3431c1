package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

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

  private static final String NOT_ON_DISK =
      "the message is not on the broker's own disk; it may have expired, or be in tiered storage";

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

  /** The position and size of a message in the broker's log, and the hash code of its tag. */
  record IndexEntry(long logOffset, int size, long tagCode) {}

  /**
   * Returns when the producer created a message; empty if the broker does not return the message.
   */
  Optional<Instant> bornAt(RemotingConnection connection, int queue, long offset)
      throws IOException {
    try {
      return Optional.of(times(connection, entry(connection, queue, offset)).bornAt());
    } catch (UnreadableMessageException unknown) {
      return Optional.empty();
    }
  }

  /**
   * Returns the index entry of a message.
   *
   * @throws UnreadableMessageException if the broker refuses the request, or has no such entry
   */
  IndexEntry entry(RemotingConnection connection, int queue, long offset) throws IOException {
    return entries(connection, queue, offset, 1).getFirst();
  }

  /**
   * Returns the index entry of the first message at or after an offset that has one of the tags.
   *
   * @throws UnreadableMessageException if the broker refuses the request, or has no entry there
   */
  Optional<IndexEntry> firstEntry(
      RemotingConnection connection, int queue, long offset, TagCodes tags) throws IOException {
    return entries(connection, queue, offset, MAX_FILTERED).stream()
        .filter(entry -> tags.includes(entry.tagCode()))
        .findFirst();
  }

  private List<IndexEntry> entries(RemotingConnection connection, int queue, long offset, int count)
      throws IOException {
    Map<String, String> range = new HashMap<>(queue(queue));
    range.put("index", Long.toString(offset));
    range.put("count", Integer.toString(count));
    RemotingConnection.Response index =
        requireReadable(connection.request(QUERY_CONSUME_QUEUE, range));
    List<IndexEntry> entries =
        index.body().length == 0
            ? List.of()
            : index.json().path("queueData").valueStream().map(Offsets::entry).toList();
    if (entries.isEmpty()) {
      throw new UnreadableMessageException(NOT_ON_DISK);
    }
    return entries;
  }

  private static IndexEntry entry(JsonNode json) {
    return new IndexEntry(
        json.path("physicOffset").asLong(-1),
        json.path("physicSize").asInt(0),
        json.path("tagsCode").asLong(0));
  }

  /**
   * Downloads a whole message, and returns its times.
   *
   * @throws UnreadableMessageException if the broker does not return the message
   */
  Times times(RemotingConnection connection, IndexEntry entry) throws IOException {
    Map<String, String> fields = Map.of("topic", topic, "offset", Long.toString(entry.logOffset()));
    ByteBuffer message =
        ByteBuffer.wrap(requireReadable(connection.request(VIEW_MESSAGE, fields)).body());
    // If the log's very first message has just expired, the broker returns the oldest one that it
    // still has (CommitLog.getMessage).
    if (message.getLong(LOG_OFFSET_POSITION) != entry.logOffset()) {
      throw new UnreadableMessageException(NOT_ON_DISK);
    }
    return times(message);
  }

  private static RemotingConnection.Response requireReadable(RemotingConnection.Response response)
      throws UnreadableMessageException {
    try {
      return Brokers.requireSuccess(response);
    } catch (IOException refusal) {
      throw new UnreadableMessageException(refusal);
    }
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
