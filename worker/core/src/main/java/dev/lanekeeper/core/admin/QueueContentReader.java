package dev.lanekeeper.core.admin;

import dev.lanekeeper.core.admin.Offsets.IndexEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Asks the masters of a topic about messages. Repeated requests for an unchanged queue download no
 * message. Not thread-safe.
 */
final class QueueContentReader implements QueueContent.Reader {
  private final Brokers brokers;
  private final Offsets offsets;
  private final MessageTimesCache times;

  QueueContentReader(Brokers brokers, Offsets offsets) {
    this.brokers = brokers;
    this.offsets = offsets;
    this.times = new MessageTimesCache(offsets);
  }

  @Override
  public List<QueueContent> read(Map<String, List<Long>> requested) throws IOException {
    times.beginReading();
    Set<String> writable = brokers.writable();
    return brokers.request((broker, queues, connection) -> {
      List<QueueContent> contents = new ArrayList<>();
      for (int queue = 0; queue < queues; queue++) {
        List<Long> ofQueue = requested.get(broker + "/" + queue);
        if (ofQueue != null) {
          contents.add(read(broker, queue, writable.contains(broker), ofQueue, connection));
        }
      }
      return contents;
    });
  }

  private QueueContent read(
      String broker,
      int queue,
      boolean isWritable,
      List<Long> requested,
      RemotingConnection connection)
      throws IOException {
    long end = offsets.end(connection, queue);
    Map<Long, Instant> bornAt = new HashMap<>();
    Optional<String> failure = Optional.empty();
    for (long offset : requested) {
      try {
        if (offset < end) {
          IndexEntry entry = offsets.entry(connection, queue, offset);
          bornAt.put(offset, times.get(broker, connection, entry, end).bornAt());
        }
      } catch (UnreadableMessageException unknown) {
        failure = Optional.ofNullable(unknown.getMessage());
      }
    }
    // Last, so that a message that has expired meanwhile is recognized as such.
    long begin = offsets.begin(connection, queue);
    return new QueueContent(broker + "/" + queue, isWritable, begin, end, bornAt, failure);
  }
}
