package dev.lanekeeper.worker.loss;

import dev.lanekeeper.worker.consumer.CommitLoss;
import dev.lanekeeper.worker.consumer.CommitLosses;
import dev.lanekeeper.worker.loss.Checkpoints.Checkpoint;
import dev.lanekeeper.worker.loss.Checkpoints.TopicState;
import dev.lanekeeper.worker.message.QueueOffset;
import dev.lanekeeper.worker.store.Dialect;
import dev.lanekeeper.worker.store.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/**
 * One comparison of the database with a worker's {@link Expectations}. It only reads and takes no
 * locks. Times select the inbox rows that are read first; offsets decide the result. Not
 * thread-safe.
 */
final class Audit {

  /** An inbox row has a time before its commit, so consecutive scans overlap. */
  private static final Duration SCAN_OVERLAP = Duration.ofMillis(500);

  private static final Duration FIRST_LOOK_BACK = Duration.ofSeconds(3);

  /** Keeps each query within the statement timeout. */
  private static final Duration MAX_SCAN_PERIOD = Duration.ofMinutes(15);

  /** Allows for long transactions, and for different clocks of a primary and its replica. */
  private static final Duration MAX_TIME_ERROR = Duration.ofHours(1);

  /** Allows for a producer whose clock is ahead of the broker's. */
  private static final Duration RESET_MARGIN = Duration.ofMinutes(1);

  private final Handle handle;
  private final LossSettings settings;
  private final Expectations.Snapshot expected;
  private final Instant now;
  private final TopicState state;
  private final Set<QueueOffset> stored;
  private final Map<String, Checkpoint> checkpoints;

  /** The first offset without a record, for each queue with a checkpoint. */
  private final Map<String, Long> reached = new HashMap<>();

  /** Recorded offsets beyond {@link #reached}. */
  private final Set<QueueOffset> ahead = new HashSet<>();

  private boolean foundOlderWorker;

  /** Reads the database. */
  Audit(Handle handle, LossSettings settings, Expectations.Snapshot expected) {
    this.handle = handle;
    this.settings = settings;
    this.expected = expected;
    this.now = Dialect.of(handle).now(handle);
    // A concurrent update moves offsets from each of these three sources to the next, so the order
    // matters.
    this.state =
        settings
            .checkpoints()
            .state(handle)
            .orElseGet(() -> new TopicState(now, Instant.EPOCH, false, Optional.empty()));
    this.stored = settings.settledOffsets().read(handle);
    this.checkpoints = settings.checkpoints().read(handle);
    checkpoints.forEach((queue, checkpoint) -> reached.put(queue, checkpoint.nextOffset()));
    stored.forEach(this::add);
    if (!hasGaps()) {
      foundOlderWorker =
          !settings
              .settledOffsets()
              .scanApplied(handle, scanStart(), now.plus(MAX_TIME_ERROR), this::add);
    }
  }

  private Instant scanStart() {
    return state.scannedAt().minus(SCAN_OVERLAP);
  }

  private void add(QueueOffset offset) {
    String queue = offset.queue();
    long next = reached(queue);
    if (offset.offset() > next) {
      ahead.add(offset);
    } else if (offset.offset() == next) {
      do {
        next++;
      } while (ahead.remove(new QueueOffset(queue, next)));
      reached.put(queue, next);
    }
  }

  /** Returns whether a loss was rewound or accepted after the expectations were formed. */
  boolean isOutdated() {
    return state.resolvedAt().isAfter(expected.resolvedAt());
  }

  /** Returns the recorded loss, or otherwise the one that the expectations reveal. */
  Optional<CommitLoss> findLoss() {
    Optional<CommitLoss> recorded =
        new CommitLosses(settings.consumerGroup()).find(handle, settings.topic());
    if (recorded.isPresent() || isOutdated()) {
      return recorded;
    }
    return missingMessage()
        .or(this::missingRange)
        .or(this::missingOffset)
        .map(evidence -> new CommitLoss(settings.topic(), evidence, now, resetTime()));
  }

  private Optional<String> missingMessage() {
    Inbox inbox = new Inbox();
    return expected.applied().stream()
        .filter(message -> !inbox.hasRowOf(handle, message))
        .findFirst()
        .map(
            message ->
                "message " + message.raw().messageId() + " was applied, but is not in the inbox");
  }

  private Optional<String> missingRange() {
    Map<String, Long> required = new TreeMap<>(expected.checkpoints());
    expected
        .positions()
        .forEach(
            (queue, position) -> {
              if (isExact(queue)) {
                required.merge(queue, position.offset(), Math::max);
              }
            });
    for (Map.Entry<String, Long> entry : required.entrySet()) {
      String queue = entry.getKey();
      Checkpoint checkpoint = checkpoints.get(queue);
      if (checkpoint == null) {
        return Optional.of("the checkpoint of queue " + queue + " has disappeared");
      }
      lookBack(queue, entry.getValue(), checkpoint.advancedAt().minus(MAX_TIME_ERROR));
      if (reached(queue) < entry.getValue()) {
        return Optional.of(
            "queue "
                + queue
                + " had reached offset "
                + entry.getValue()
                + ", but offset "
                + reached(queue)
                + " is not recorded");
      }
    }
    return Optional.empty();
  }

  /** Reads older inbox rows until the queue reaches the offset, or no such row can exist. */
  private void lookBack(String queue, long offset, Instant earliest) {
    Instant until = scanStart();
    Duration period = FIRST_LOOK_BACK;
    while (isExact(queue) && reached(queue) < offset && until.isAfter(earliest)) {
      settings
          .settledOffsets()
          .scanApplied(
              handle,
              until.minus(period),
              until,
              found -> {
                if (isExact(found.queue())) {
                  add(found);
                }
              });
      until = until.minus(period);
      period = Collections.min(List.of(period.multipliedBy(4), MAX_SCAN_PERIOD));
    }
  }

  private Optional<String> missingOffset() {
    return expected.settled().stream()
        .filter(offset -> offset.offset() >= reached(offset.queue()) && !ahead.contains(offset))
        .findFirst()
        .map(
            offset ->
                "offset "
                    + offset.offset()
                    + " of queue "
                    + offset.queue()
                    + " was settled, but is not recorded");
  }

  private Instant resetTime() {
    return checkpoints.values().stream()
        .map(Checkpoint::sentAt)
        .min(Comparator.naturalOrder())
        .map(time -> time.minus(RESET_MARGIN).truncatedTo(ChronoUnit.SECONDS))
        .orElse(Instant.EPOCH);
  }

  /** Returns whether an acknowledged offset without a record proves a loss in this queue. */
  boolean isExact(String queue) {
    Checkpoint checkpoint = checkpoints.get(queue);
    return checkpoint != null && checkpoint.exact() && !hasGaps();
  }

  /** Returns whether offsets are currently acknowledged without a record. */
  boolean hasGaps() {
    return state.hasGaps() || hasUnreportedGaps();
  }

  /** Returns whether gaps have a cause that other workers cannot see. */
  boolean hasUnreportedGaps() {
    return settings.filtersTags() || foundOlderWorker;
  }

  /** Returns the first offset of a queue without a record, or -1 if it has no checkpoint. */
  long reached(String queue) {
    return reached.getOrDefault(queue, -1L);
  }

  Set<QueueOffset> ahead() {
    return ahead;
  }

  /** Returns the rows of {@code settled_offset}. */
  Set<QueueOffset> stored() {
    return stored;
  }

  Map<String, Checkpoint> checkpoints() {
    return checkpoints;
  }

  Expectations.Snapshot expected() {
    return expected;
  }

  Instant resolvedAt() {
    return state.resolvedAt();
  }

  /** Returns the database's time before the first read. */
  Instant now() {
    return now;
  }
}
