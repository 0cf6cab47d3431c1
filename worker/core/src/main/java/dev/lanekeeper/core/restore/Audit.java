package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.restore.Checkpoints.Checkpoint;
import dev.lanekeeper.core.restore.Checkpoints.TopicState;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.core.store.queue.AddedQueues;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * One check for commits that the database has lost, for example in a restore. It looks for the
 * commits that a worker knows to have happened, its {@link ExpectedCommits}. It only reads and
 * takes no locks. Not thread-safe.
 *
 * <p>The audit scans recent inbox rows for their queue offsets, and extends the scan to older rows
 * if an expected offset is missing. It also reads the offsets in the table {@code settled_offset},
 * and each queue's <em>checkpoint</em>: the offset below which the database has the results of all
 * messages. Timestamps only select the rows to scan; the offsets decide whether commits are lost.
 * If a queue has no checkpoint, but {@link QueueStarts} requires its first message, the audit
 * assumes one at offset 0.
 */
final class Audit {

  /**
   * How far each scan of the inbox overlaps the previous one. A row's timestamp is earlier than its
   * commit, so the row may not have been visible to the previous scan.
   */
  private static final Duration SCAN_OVERLAP = Duration.ofMillis(500);

  private static final Duration FIRST_SCAN_PERIOD = Duration.ofSeconds(3);

  /**
   * The longest period that one query for older inbox rows covers, so that it finishes within the
   * statement timeout.
   */
  private static final Duration MAX_SCAN_PERIOD = Duration.ofMinutes(15);

  /**
   * The assumed maximum error of an inbox row's timestamp. It allows for long transactions, and for
   * clock skew between a primary and its replica.
   */
  private static final Duration MAX_TIME_ERROR = Duration.ofHours(1);

  /**
   * The margin that is subtracted from {@link CommitLoss#resetTo}, the time from which messages
   * must be redelivered. That time comes from a producer's clock, which may be ahead of the
   * broker's.
   */
  static final Duration RESET_MARGIN = Duration.ofMinutes(1);

  /**
   * The margin after a reset that has not gone back far enough, as with a clock in the wrong zone.
   */
  private static final Duration REPEATED_RESET_MARGIN = Duration.ofDays(1);

  /**
   * Offsets that the broker counts as acknowledged, but that have no record. Unlike a missing
   * commit of this worker, a gap does not prove that the database has lost anything.
   *
   * @param end the first offset after the gap
   */
  record Gap(String queue, long end, CommitLoss loss) {}

  private final Handle handle;
  private final LossSettings settings;
  private final ExpectedCommits.Snapshot expected;
  private final Instant now;
  private final TopicState state;
  private final Set<QueueOffset> settledOffsetRows;
  private final Map<String, Checkpoint> storedCheckpoints;

  /** The stored checkpoints, and the assumed ones. */
  private final Map<String, Checkpoint> checkpoints;

  /** The cause of a gap in each queue with an assumed checkpoint. */
  private final Map<String, LossCause> assumedCheckpoints = new HashMap<>();

  /** The first offset without a record, for each queue with a checkpoint. */
  private final Map<String, Long> firstUnrecordedOffset = new HashMap<>();

  /** The recorded offsets that are higher than their queue's first offset without a record. */
  private final Set<QueueOffset> offsetsAfterGap = new HashSet<>();

  private final Set<String> truncatedQueues = new HashSet<>();
  private Optional<Gap> gap = Optional.empty();

  /**
   * Reads the checkpoints and the recently recorded offsets from the database.
   *
   * @param now the database's time
   */
  Audit(Handle handle, LossSettings settings, ExpectedCommits.Snapshot expected, Instant now) {
    this.handle = handle;
    this.settings = settings;
    this.now = now;
    // Read in this order: the time when the inbox was last scanned, settled_offset, the
    // checkpoints. A concurrent CheckpointWriter copies offsets from the inbox to settled_offset,
    // and later replaces them with a checkpoint. Reading in the same order ensures that no offset
    // is missed.
    this.state =
        settings
            .checkpoints()
            .state(handle)
            .orElseGet(() ->
                new TopicState(
                    now,
                    Instant.EPOCH,
                    Instant.EPOCH,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    false));
    this.settledOffsetRows = settings.settledOffsets().read(handle);
    this.storedCheckpoints = settings.checkpoints().read(handle);
    this.checkpoints = new HashMap<>(storedCheckpoints);
    expected
        .checkpoints()
        .forEach((queue, known) -> {
          Instant knownAt = known.reuse().map(Checkpoints.Reuse::at).orElse(Instant.EPOCH);
          if (checkpoints.containsKey(queue)
              && reuse(queue).filter(reuse -> reuse.at().isAfter(knownAt)).isPresent()) {
            truncatedQueues.add(queue);
          }
        });
    this.expected = expected.without(truncatedQueues);
    if (!hasGaps()) {
      assumeCheckpoints();
    }
    checkpoints.forEach(
        (queue, checkpoint) -> firstUnrecordedOffset.put(queue, checkpoint.nextOffset()));
    settledOffsetRows.forEach(this::add);
    if (!hasGaps()) {
      scan(scanStart(), now.plus(MAX_TIME_ERROR), this::add);
    }
  }

  private void assumeCheckpoints() {
    Set<String> queues = new HashSet<>(expected.positions().keySet());
    queues.removeAll(storedCheckpoints.keySet());
    settings
        .queueStarts()
        .required(handle, queues)
        .forEach((queue, start) -> {
          checkpoints.put(queue, Checkpoint.atStart(0, start.sentAt(), now, state.recreation()));
          assumedCheckpoints.put(queue, start.cause());
        });
  }

  /**
   * Scans a period like {@link SettledOffsets#scanApplied}, but leaves out the offsets of messages
   * that the broker has lost.
   */
  private void scan(Instant since, Instant until, Consumer<QueueOffset> action) {
    Instant end =
        Stream.concat(
                checkpoints.values().stream().flatMap(checkpoint -> checkpoint.reuse().stream()),
                state.recreation().stream())
            .map(Checkpoints.Reuse::at)
            .filter(at -> at.isAfter(since) && at.isBefore(until))
            .min(Comparator.naturalOrder())
            .orElse(until);
    settings
        .settledOffsets()
        .scanApplied(
            handle,
            since,
            end,
            found -> {
              if (reuse(found.queue())
                  .filter(reuse -> reuse.at().isAfter(since) && found.offset() >= reuse.from())
                  .isEmpty()) {
                action.accept(found);
              }
            });
    if (!end.equals(until)) {
      scan(end, until, action);
    }
  }

  /**
   * Returns the last time that a queue's offsets were given to other messages. A topic that was
   * created again affects only the queues whose checkpoints were deleted then, not those of other
   * brokers. Their new checkpoints keep this value.
   */
  Optional<Checkpoints.Reuse> reuse(String queue) {
    Checkpoint checkpoint = checkpoints.get(queue);
    return checkpoint == null ? state.recreation() : checkpoint.reuse();
  }

  /**
   * Returns the queues that the broker has shortened since this worker last read their checkpoints.
   */
  Set<String> truncatedQueues() {
    return truncatedQueues;
  }

  private Instant scanStart() {
    return state.scannedAt().minus(SCAN_OVERLAP);
  }

  private void add(QueueOffset offset) {
    String queue = offset.queue();
    long next = firstUnrecordedOffset(queue);
    if (offset.offset() > next) {
      offsetsAfterGap.add(offset);
    } else if (offset.offset() == next) {
      do {
        next++;
      } while (offsetsAfterGap.remove(new QueueOffset(queue, next)));
      firstUnrecordedOffset.put(queue, next);
    }
  }

  /**
   * Returns whether the {@link ExpectedCommits} are outdated, because a loss has since been
   * repaired by an offset reset or accepted by an operator.
   */
  boolean isOutdated() {
    return state.resolvedAt().isAfter(expected.resolvedAt());
  }

  /**
   * Returns the loss that a worker has already recorded, or else a new loss if an expected commit
   * is missing from the database. Returns empty if there is neither. The expected commits are not
   * checked if they are {@linkplain #isOutdated outdated}.
   */
  Optional<CommitLoss> findLoss() {
    Optional<CommitLoss> recorded =
        new CommitLosses(settings.consumerGroup()).find(handle, settings.topic());
    // Another worker may have seen only a gap, where this one can prove a restore.
    if (isOutdated() || recorded.filter(loss -> loss.cause().isCertain()).isPresent()) {
      return recorded;
    }
    Optional<CommitLoss> lost =
        missingMessage()
            .or(this::missingCheckpoint)
            .or(this::missingOffset)
            .map(evidence -> loss(LossCause.RESTORE, evidence, RESET_MARGIN));
    if (lost.isPresent() || recorded.isPresent()) {
      return lost.or(() -> recorded);
    }
    gap = findGap();
    return gap.map(Gap::loss);
  }

  /** Returns the gap that {@link #findLoss} has found, unless it has found a lost commit. */
  Optional<Gap> gap() {
    return gap;
  }

  /**
   * Returns the loss of the {@link #gap}, given the first offset that the broker has in each queue.
   */
  CommitLoss diagnose(Map<String, Long> firstOffsets) {
    Gap found = gap.orElseThrow();
    CommitLoss loss = found.loss();
    // Messages that have expired before a new consumer group's start are no loss of that group.
    return firstOffsets.getOrDefault(found.queue(), 0L) < found.end()
            || loss.cause() == LossCause.UNKNOWN_START
        ? loss
        : new CommitLoss(
            loss.topic(), LossCause.EXPIRED, loss.evidence(), loss.detectedAt(), loss.resetTo());
  }

  /**
   * Returns where the inbox begins in a queue that gets its first checkpoint at the given offset.
   * Returns empty for an added queue, which may have skipped messages, or be on a broker that was
   * down during a takeover. {@link InboxStart} tells these apart by the time of the messages.
   */
  Optional<Long> startOffset(String queue, long position) {
    if (state.isCheckedFromFirst() && !hasUnreportedGaps()) {
      return Optional.of(0L);
    }
    boolean isAdded =
        new AddedQueues(settings.consumerGroup(), settings.topic())
            .read(handle)
            .filter(original -> !original.queues().contains(queue))
            .isPresent();
    return isAdded && !expected.hadOtherConsumers()
        ? Optional.empty()
        : Optional.of(lowestOffsetAfterGap(queue, position));
  }

  private long lowestOffsetAfterGap(String queue, long limit) {
    return offsetsAfterGap.stream()
        .filter(recorded -> recorded.queue().equals(queue))
        .mapToLong(QueueOffset::offset)
        .reduce(limit, Math::min);
  }

  /** Returns the brokers on which the topic was deleted and created again. */
  Set<String> recreatedBrokers() {
    if (settings.mode().ownsQueues()) {
      return Set.of(); // Its bookmarks need no estimate from the clocks of producers.
    }
    Set<String> brokers = new TreeSet<>();
    expected
        .startingPoints()
        .forEach((queue, position) -> {
          Checkpoint checkpoint = checkpoints.get(queue);
          if (checkpoint != null && isRecreated(checkpoint, position)) {
            brokers.add(broker(queue));
          }
        });
    return Collections.unmodifiableSet(brokers);
  }

  /**
   * Returns whether a message is newer than its queue's checkpoint, although its offset is lower.
   * That also holds for a repeated delivery of the last shipment if the producer's clock is ahead,
   * and may hold after a rewind.
   */
  private boolean isRecreated(Checkpoint checkpoint, BrokerPosition position) {
    long distance = checkpoint.nextOffset() - position.offset();
    Instant sentAt = position.storedAfter(now);
    return (position.offset() == 0 ? distance > 0 : distance > settings.mode().maxReceiveSize())
        && sentAt.isAfter(checkpoint.sentAt())
        && sentAt.isAfter(checkpoint.advancedAt())
        && (sentAt.isAfter(state.resolvedAt()) || state.resolvedAt().equals(state.recreatedAt()));
  }

  /** Returns the broker's part of a queue's name, {@code BROKER/QUEUE}. */
  static String broker(String queue) {
    return queue.substring(0, queue.lastIndexOf('/'));
  }

  private Optional<String> missingMessage() {
    Inbox inbox = new Inbox();
    return expected.applied().stream()
        .filter(message -> !inbox.hasRowOf(handle, message))
        .findFirst()
        .map(message ->
            "message " + message.raw().messageId() + " was applied, but is not in the inbox");
  }

  private Optional<String> missingCheckpoint() {
    for (Map.Entry<String, Checkpoint> entry : new TreeMap<>(expected.checkpoints()).entrySet()) {
      String queue = entry.getKey();
      if (!storedCheckpoints.containsKey(queue)) {
        return Optional.of("the checkpoint of queue " + queue + " has disappeared");
      }
      Optional<String> missing = missingBelow(queue, entry.getValue().nextOffset());
      if (missing.isPresent()) {
        return missing;
      }
    }
    return Optional.empty();
  }

  private Optional<Gap> findGap() {
    return new TreeMap<>(expected.positions())
        .entrySet().stream()
            .filter(entry -> isExact(entry.getKey()))
            .map(entry -> gapBelow(entry.getKey(), entry.getValue().offset()))
            .flatMap(Optional::stream)
            .findFirst();
  }

  private Optional<Gap> gapBelow(String queue, long offset) {
    return missingBelow(queue, offset)
        .map(evidence -> {
          Instant advancedAt = Objects.requireNonNull(checkpoints.get(queue)).advancedAt();
          boolean hasOtherReceivers =
              new WorkerRows()
                  .hasOtherReceivers(
                      handle, settings.consumerGroup(), settings.workerId(), advancedAt);
          Duration margin =
              state.resolvedAt().isAfter(advancedAt) ? REPEATED_RESET_MARGIN : RESET_MARGIN;
          LossCause cause =
              assumedCheckpoints.getOrDefault(
                  queue, hasOtherReceivers ? LossCause.UNKNOWN : LossCause.SKIPPED);
          return new Gap(queue, lowestOffsetAfterGap(queue, offset), loss(cause, evidence, margin));
        });
  }

  /**
   * Describes the first offset below the given one that has no record. The queue has a checkpoint.
   */
  private Optional<String> missingBelow(String queue, long offset) {
    lookBack(
        queue,
        offset,
        Objects.requireNonNull(checkpoints.get(queue)).advancedAt().minus(MAX_TIME_ERROR));
    long missing = firstUnrecordedOffset(queue);
    return missing < offset
        ? Optional.of(
            "queue "
                + queue
                + " had reached offset "
                + offset
                + ", but offset "
                + missing
                + " is not recorded")
        : Optional.empty();
  }

  /**
   * Scans the inbox backwards in growing periods, until all offsets of the queue below {@code
   * offset} are found or the scan reaches {@code earliest}.
   */
  private void lookBack(String queue, long offset, Instant earliest) {
    Instant until = scanStart();
    Duration period = FIRST_SCAN_PERIOD;
    while (isExact(queue) && firstUnrecordedOffset(queue) < offset && until.isAfter(earliest)) {
      scan(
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
        .filter(offset ->
            offset.offset() >= firstUnrecordedOffset(offset.queue())
                && !offsetsAfterGap.contains(offset))
        .findFirst()
        .map(offset ->
            "offset "
                + offset.offset()
                + " of queue "
                + offset.queue()
                + " was settled, but is not recorded");
  }

  /**
   * Creates a loss. Half the inbox retention limits the margin, so that nothing is applied twice.
   */
  private CommitLoss loss(LossCause cause, String evidence, Duration margin) {
    Duration limit = settings.inboxRetention().map(time -> time.dividedBy(2)).orElse(margin);
    Duration safeMargin =
        Collections.max(List.of(RESET_MARGIN, Collections.min(List.of(margin, limit))));
    Instant resetTo =
        checkpoints.values().stream()
            // Older versions have stored send times that are still in the future.
            .map(checkpoint ->
                new BrokerPosition(checkpoint.nextOffset(), checkpoint.sentAt()).storedAfter(now))
            .min(Comparator.naturalOrder())
            .map(time -> time.minus(safeMargin).truncatedTo(ChronoUnit.SECONDS))
            .filter(Instant.EPOCH::isBefore)
            .orElse(Instant.EPOCH);
    return new CommitLoss(settings.topic(), cause, evidence, now, resetTo);
  }

  /** Returns whether an acknowledged offset without a record proves a loss in this queue. */
  boolean isExact(String queue) {
    Checkpoint checkpoint = checkpoints.get(queue);
    return checkpoint != null && checkpoint.exact() && !hasGaps();
  }

  /**
   * Returns whether the recorded offsets may have legitimate gaps, so that an acknowledged offset
   * without a record does not prove a loss.
   */
  boolean hasGaps() {
    return state.hasGaps() || hasUnreportedGaps();
  }

  /**
   * Returns whether this worker uses a tag filter, or shares its group with other consumers. Both
   * cause gaps in the recorded offsets, which the worker must report to the other workers.
   */
  boolean hasUnreportedGaps() {
    return settings.isFiltered() || expected.hadOtherConsumers();
  }

  /** Returns a queue's first offset that has no record, or -1 if the queue has no checkpoint. */
  long firstUnrecordedOffset(String queue) {
    return firstUnrecordedOffset.getOrDefault(queue, -1L);
  }

  Set<QueueOffset> offsetsAfterGap() {
    return offsetsAfterGap;
  }

  /** Returns the rows of {@code settled_offset}. */
  Set<QueueOffset> settledOffsetRows() {
    return settledOffsetRows;
  }

  Map<String, Checkpoint> storedCheckpoints() {
    return storedCheckpoints;
  }

  /** Returns the stored checkpoints, and the assumed ones. */
  Map<String, Checkpoint> checkpoints() {
    return checkpoints;
  }

  ExpectedCommits.Snapshot expected() {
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
