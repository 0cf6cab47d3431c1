package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a worker that matter for detecting lost commits. Immutable.
 *
 * @param consumerGroup the name under which the topic is stored
 * @param workerId the ID of this worker's row
 * @param isFiltered whether the broker filters messages, which leaves gaps in the delivered offsets
 * @param inboxRetention how long inbox rows are kept; empty if they are never deleted
 */
public record LossSettings(
    String consumerGroup,
    String topic,
    String workerId,
    Mode mode,
    boolean isFiltered,
    Optional<Duration> inboxRetention) {

  Checkpoints checkpoints() {
    return new Checkpoints(consumerGroup, topic);
  }

  QueueStarts queueStarts() {
    return new QueueStarts(consumerGroup, topic);
  }

  SettledOffsets settledOffsets() {
    return new SettledOffsets(consumerGroup, topic);
  }
}
