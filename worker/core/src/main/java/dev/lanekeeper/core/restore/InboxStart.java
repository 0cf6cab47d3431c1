package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.restore.Checkpoints.TopicState;
import dev.lanekeeper.core.store.queue.AddedQueues;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import dev.lanekeeper.core.store.sql.Dialect;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Where the inbox begins in each queue. The database has never recorded the earlier messages, so it
 * cannot recognize those that another consumer has applied. Immutable.
 *
 * <p>A queue's checkpoint has this offset, except after an older version and in some added queues.
 * Otherwise the inbox begins with the messages that were stored since its oldest record, or with an
 * earlier message that it has.
 */
public final class InboxStart {

  /** Workers begin every queue that has a backlog within this time of their first record. */
  private static final Duration FIRST_PERIOD = Duration.ofMinutes(15);

  private final boolean isFromFirst;
  private final Instant oldestRecord;
  private final Map<String, Long> starts = new HashMap<>();
  private final Map<String, Long> lowestRecorded = new HashMap<>();

  /** Reads the start of a topic's inbox. Call this in a transaction. */
  public InboxStart(Handle handle, String consumerGroup, String topic) {
    var checkpoints = new Checkpoints(consumerGroup, topic);
    var offsets = new SettledOffsets(consumerGroup, topic);
    Optional<TopicState> state = checkpoints.state(handle);
    this.isFromFirst = state.filter(TopicState::isCheckedFromFirst).isPresent();
    this.oldestRecord =
        Stream.of(
                offsets.firstAppliedAt(handle),
                new AddedQueues(consumerGroup, topic)
                    .read(handle)
                    .map(AddedQueues.Original::recordedAt),
                state.map(TopicState::scannedAt))
            .flatMap(Optional::stream)
            .min(Comparator.naturalOrder())
            .orElseGet(() -> Dialect.of(handle).now(handle));
    lowestRecorded.putAll(checkpoints.recoveryPoint(handle));
    checkpoints
        .read(handle)
        .forEach((queue, checkpoint) ->
            checkpoint.startOffset().ifPresent(offset -> starts.put(queue, offset)));
    if (!starts.keySet().containsAll(lowestRecorded.keySet())) {
      offsets.scanApplied(
          handle,
          oldestRecord,
          oldestRecord.plus(FIRST_PERIOD),
          found -> lowestRecorded.merge(found.queue(), found.offset(), Math::min));
    }
  }

  /** Returns the earliest time at which workers are known to have received the topic. */
  public Instant oldestRecord() {
    return oldestRecord;
  }

  /**
   * Returns the offset at which the inbox begins in a queue.
   *
   * @param sinceOldestRecord the first offset that the broker has stored since {@link
   *     #oldestRecord}
   */
  public long offset(String queue, long sinceOldestRecord) {
    long estimate = Math.min(sinceOldestRecord, lowestRecorded.getOrDefault(queue, Long.MAX_VALUE));
    return starts.getOrDefault(queue, isFromFirst ? 0 : estimate);
  }
}
