package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.engine.internal.backlog.BlockedQueues;
import dev.lanekeeper.engine.internal.backlog.QueueState;
import java.time.Duration;

/** Logs when a queue becomes blocked, and when it advances again. Thread-safe. */
public final class BacklogLog implements BlockedQueues.Listener {
  private final String topic;

  public BacklogLog(String topic) {
    this.topic = topic;
  }

  @Override
  public void blocked(QueueState queue, Duration since) {
    LogEvent.QUEUE_BLOCKED
        .line()
        .addKeyValue("topic", topic)
        .addKeyValue("queue", queue.name())
        .log(
            "blocked queue {} of topic {}: {} in it, and none was acknowledged for {}. A handler"
                + " takes that long, or another worker has the first message (see ops/README.md)",
            queue.name(),
            topic,
            CountText.of(queue.backlog(), "message"),
            DurationText.of(since));
  }

  @Override
  public void unblocked(QueueState queue, Duration after) {
    LogEvent.QUEUE_MOVES
        .line()
        .addKeyValue("topic", topic)
        .addKeyValue("queue", queue.name())
        .log(
            "queue {} of topic {} continues after {}", queue.name(), topic, DurationText.of(after));
  }
}
