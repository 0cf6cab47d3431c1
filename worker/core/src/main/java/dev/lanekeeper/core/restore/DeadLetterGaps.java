package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.QueuePositions;
import dev.lanekeeper.core.store.sql.Dialect;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Pauses the consumer group if the broker's dead-letter topic grows, and an {@link Audit} cannot
 * detect the missing message, as with a filter. The database stores the topic's end offsets, so
 * each new message there causes one pause, and those before the first check none. Not thread-safe.
 */
public final class DeadLetterGaps implements Runnable {
  public static final Duration POLL_INTERVAL = LossWatch.AUDIT_INTERVAL;

  /** The name of the dead-letter topic in {@code queue_position}. This is a stored format. */
  private static final String TOPIC = "%DLQ%";

  private final Jdbi jdbi;
  private final LossGuard guard;
  private final LossSettings settings;
  private final QueuePositions positions;
  private final Supplier<Map<String, Long>> endOffsets;
  private final Function<Map<String, Long>, Optional<Instant>> sentAt;
  private final Map<String, Long> recorded = new HashMap<>();

  /**
   * Creates the task.
   *
   * @param endOffsets asks each broker for its end of the dead-letter topic
   * @param sentAt returns the earliest send time of the messages at the given offsets
   */
  public DeadLetterGaps(
      Jdbi jdbi,
      LossGuard guard,
      Supplier<Map<String, Long>> endOffsets,
      Function<Map<String, Long>, Optional<Instant>> sentAt) {
    this.jdbi = jdbi;
    this.guard = guard;
    this.settings = guard.settings();
    this.positions = new QueuePositions(settings.consumerGroup(), TOPIC);
    this.endOffsets = endOffsets;
    this.sentAt = sentAt;
  }

  @Override
  public void run() {
    if (recorded.entrySet().containsAll(endOffsets.get().entrySet())) {
      return;
    }
    // Read the stored offsets first. Otherwise another worker could store newer ones in between,
    // and this worker would take its lower offsets for a topic that was created again.
    Map<String, Long> known = jdbi.withHandle(this::knownEnds);
    Map<String, Long> ends = endOffsets.get();
    Map<String, Long> firstNew = new HashMap<>(known);
    firstNew
        .entrySet()
        .removeIf(entry -> ends.getOrDefault(entry.getKey(), 0L) <= entry.getValue());
    Optional<Instant> since =
        firstNew.isEmpty()
            ? Optional.empty()
            : Optional.of(sentAt.apply(firstNew).orElse(Instant.EPOCH));
    if (jdbi.inTransaction(handle -> record(handle, known, ends, since))) {
      recorded.putAll(ends);
      guard.requestAudit();
    }
  }

  private Map<String, Long> knownEnds(Handle handle) {
    return positions.read(handle).stream()
        .collect(
            Collectors.toMap(
                position -> position.queue().broker(), QueuePositions.Position::nextOffset));
  }

  /** Returns false if another worker has changed the known ends meanwhile. */
  private boolean record(
      Handle handle, Map<String, Long> known, Map<String, Long> ends, Optional<Instant> newSince) {
    Checkpoints checkpoints = settings.checkpoints();
    if (!checkpoints.lock(handle) || !knownEnds(handle).equals(known)) {
      return false;
    }
    ends.forEach((broker, end) -> {
      positions.restart(handle, broker); // The topic may have been created again.
      positions.advance(handle, new QueueKey(broker, 0), end);
    });
    if (newSince.isPresent()
        && (settings.isFiltered() || checkpoints.state(handle).orElseThrow().hasGaps())) {
      LossWatch.recordAndPause(
          handle,
          settings,
          new CommitLoss(
              settings.topic(),
              LossCause.DEAD_LETTERS,
              "messages may be missing, because "
                  + TOPIC
                  + ConsumerNames.groupOf(settings.consumerGroup())
                  + " has grown",
              Dialect.of(handle).now(handle),
              Collections.max(List.of(Instant.EPOCH, newSince.get().minus(Audit.RESET_MARGIN)))
                  .truncatedTo(ChronoUnit.SECONDS)));
    }
    return true;
  }
}
