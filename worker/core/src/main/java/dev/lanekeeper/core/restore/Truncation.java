package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.restore.Checkpoints.Checkpoint;
import dev.lanekeeper.core.restore.Checkpoints.Reuse;
import dev.lanekeeper.core.restore.Checkpoints.TopicState;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.sql.Dialect;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * A broker's loss of a message that it had delivered, in simple or push mode. The broker gives the
 * lost offsets to new messages, and skips those below the consumer group's offset. Immutable.
 *
 * @param seenAt the monotonic time, in nanoseconds, at which the broker last had the message
 * @param isEmptied whether the queue has no earlier message either, as in a recreated topic
 */
public record Truncation(QueueOffset lost, long seenAt, boolean isEmptied) {

  /** How far the worker's clock may be ahead of the broker's, by which messages are searched. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  /** Returns how far a rewind must go back from now, to fetch every skipped message. */
  public Duration period(long nanoTime) {
    return MAX_CLOCK_SKEW.plusNanos(nanoTime - seenAt);
  }

  /**
   * Moves the checkpoints of the broker's queues back, and pauses the consumer group. Does nothing
   * if the topic was created again, or if a worker has already done this. The caller holds the lock
   * of the checkpoints.
   *
   * @param recent the first offset that each queue has stored in the {@link #period}
   */
  void record(Handle handle, LossSettings settings, Map<String, Long> recent, long nanoTime) {
    Checkpoints checkpoints = settings.checkpoints();
    Instant now = Dialect.of(handle).now(handle);
    Map<String, Checkpoint> stored = checkpoints.read(handle);
    TopicState state = checkpoints.state(handle).orElseThrow();
    if (isRecorded(state, stored, now.minusNanos(nanoTime - seenAt))) {
      return;
    }
    stored.forEach((queue, checkpoint) -> {
      Long offset = recent.get(queue);
      if (offset != null && Audit.broker(queue).equals(Audit.broker(lost.queue()))) {
        // The margin for the clocks must not reach the messages of an earlier consumer.
        long start =
            isEmptied || checkpoint.reuse().isPresent() ? 0 : checkpoint.startOffset().orElse(0L);
        checkpoints.reuseOffsets(handle, new QueueOffset(queue, Math.max(offset, start)));
      }
    });
    LossWatch.recordAndPause(
        handle,
        settings,
        new CommitLoss(
            settings.topic(),
            LossCause.TRUNCATED,
            "queue " + lost.queue() + " no longer has its message at offset " + lost.offset(),
            now,
            now.minus(period(nanoTime)).truncatedTo(ChronoUnit.SECONDS)));
  }

  /**
   * A crash that empties one queue looks like a recreated topic to an {@link Audit}. That does not
   * explain the loss in a queue that has kept its first messages.
   */
  private boolean isRecorded(TopicState state, Map<String, Checkpoint> stored, Instant lastSeen) {
    Checkpoint checkpoint = stored.get(lost.queue());
    Optional<Reuse> reuse = checkpoint == null ? state.recreation() : checkpoint.reuse();
    return reuse
        .map(Reuse::at)
        .filter(at -> at.isAfter(lastSeen) && (isEmptied || !at.equals(state.recreatedAt())))
        .isPresent();
  }
}
