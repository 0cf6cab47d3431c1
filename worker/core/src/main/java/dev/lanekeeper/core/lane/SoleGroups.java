package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.message.RawMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the groups that have their broker queue to themselves, and measures their speed. Deferring
 * such a group would probably fetch only its own next messages. Another group can still wait unseen
 * at the broker, so the group must also be quick (worker/docs/isolation.md). Not thread-safe.
 */
final class SoleGroups {

  /** The lag at which other groups of the queue must get their turn. */
  static final Duration MAX_LAG = Duration.ofSeconds(1);

  /** Above this time for each message, deferring adds little work, and saves others a long wait. */
  private static final Duration PACE = Duration.ofMillis(10);

  /** For this time after another group's message, the queue counts as shared. */
  private static final Duration SHARED_TIME = Duration.ofMinutes(1);

  private record Queue(String topic, String name) {
    static Optional<Queue> of(RawMessage message) {
      return message.queue().map(name -> new Queue(message.topic(), name));
    }
  }

  /** The latest messages of a queue, as far as they belong to one group. */
  private static final class Run {
    private final String group;
    private final long sharedUntil;
    private long deliveredAt;
    private long messages;
    private long lagNanos;

    Run(String group, long sharedUntil) {
      this.group = group;
      this.sharedUntil = sharedUntil;
    }
  }

  private final Map<Queue, Run> runs = new HashMap<>();

  void delivered(RawMessage message, long now) {
    Queue.of(message)
        .ifPresent(queue -> {
          Run run = runs.get(queue);
          if (run == null || !run.group.equals(message.messageGroup())) {
            long sharedUntil = run == null ? now : run.deliveredAt + SHARED_TIME.toNanos();
            run = new Run(message.messageGroup(), sharedUntil);
            runs.put(queue, run);
          }
          run.deliveredAt = now;
          run.messages++;
        });
  }

  /** Records for how long a settled message was first in its lane. */
  void settled(RawMessage message, Duration time) {
    runOf(message)
        .ifPresent(run ->
            run.lagNanos =
                Math.clamp(run.lagNanos + time.minus(PACE).toNanos(), 0, MAX_LAG.toNanos()));
  }

  /**
   * Returns how far the message's group has fallen behind the {@link #PACE}. Returns empty if the
   * group shares its queue, or if a single message is all that the queue has delivered of it.
   */
  Optional<Duration> lag(RawMessage message, long now) {
    return runOf(message)
        .filter(run -> run.messages > 1 && now - run.sharedUntil >= 0)
        .map(run -> Duration.ofNanos(run.lagNanos));
  }

  private Optional<Run> runOf(RawMessage message) {
    return Queue.of(message).map(runs::get).filter(run -> run.group.equals(message.messageGroup()));
  }
}
