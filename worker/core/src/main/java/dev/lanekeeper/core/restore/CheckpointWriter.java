package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.restore.Checkpoints.Checkpoint;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Advances the {@link Checkpoints} after an {@link Audit} has found that the database lost no
 * commits. Not thread-safe.
 *
 * <p>A queue's <em>checkpoint</em> is the offset below which the database has the results of all
 * messages. It is <em>exact</em> if every later offset is recorded, in the inbox or in {@code
 * settled_offset}, before it is acknowledged. Otherwise, for example with a tag filter, the
 * recorded offsets have <em>gaps</em>. An exact checkpoint advances only over offsets whose records
 * the audit has read in the same transaction, so it never skips a lost commit.
 */
final class CheckpointWriter {

  /**
   * While the recorded offsets have gaps, a checkpoint cannot be verified and follows the broker's
   * first unacknowledged offset instead, delayed by this number of updates. After a database
   * failover, the delay gives other workers time to detect that their own commits are missing.
   */
  static final int DELAYED_UPDATES = 10;

  private final LossSettings settings;
  private final Deque<Map<String, BrokerPosition>> recentPositions = new ArrayDeque<>();

  CheckpointWriter(LossSettings settings) {
    this.settings = settings;
  }

  /**
   * Writes the checkpoints, and returns them. The caller has locked them before the audit.
   *
   * @param last whether the worker is stopping, so that no later update follows
   */
  Map<String, Checkpoint> write(Handle handle, Audit audit, boolean last) {
    Map<String, BrokerPosition> positions = audit.expected().positions();
    recentPositions.forEach(earlier -> earlier.keySet().removeAll(audit.truncatedQueues()));
    recentPositions.addLast(new HashMap<>(positions));
    Map<String, BrokerPosition> delayed =
        recentPositions.size() > DELAYED_UPDATES ? recentPositions.removeFirst() : Map.of();
    Map<String, BrokerPosition> followed = audit.hasGaps() && !last ? delayed : positions;

    Map<String, Checkpoint> next = new TreeMap<>();
    audit
        .checkpoints()
        .forEach((queue, checkpoint) ->
            next.put(queue, advance(audit, queue, checkpoint, followed.get(queue))));
    audit
        .expected()
        .startingPoints()
        .forEach(
            (queue, position) -> next.put(queue, start(audit, queue, next.get(queue), position)));

    Checkpoints checkpoints = settings.checkpoints();
    checkpoints.write(handle, audit.storedCheckpoints(), next);
    next.forEach((queue, checkpoint) -> compact(handle, audit, queue, checkpoint));
    keepOffsetsWithoutCheckpoint(handle, audit, next.keySet());
    checkpoints.markScanned(handle, audit.now(), settings.inboxRetention());
    if (audit.hasUnreportedGaps()) {
      checkpoints.markGaps(handle);
    }
    return next;
  }

  private static Checkpoint advance(
      Audit audit, String queue, Checkpoint current, @Nullable BrokerPosition position) {
    long offset = audit.firstUnrecordedOffset(queue);
    Instant sentAt = current.sentAt();
    if (position != null && position.offset() >= current.nextOffset()) {
      offset = audit.hasGaps() ? Math.max(offset, position.offset()) : offset;
      // Otherwise the earlier time stays, which also precedes all later messages.
      if (position.offset() <= offset && position.hasTime()) {
        sentAt = position.storedAfter(audit.now());
      }
    }
    return new Checkpoint(
        offset,
        audit.isExact(queue),
        sentAt,
        offset == current.nextOffset() ? current.advancedAt() : audit.now(),
        current.reuse(),
        current.startOffset());
  }

  /**
   * Returns a new checkpoint at the queue's first unacknowledged offset if the stored one is
   * unusable: the queue is new, or the checkpoint was made inexact by gaps whose cause has since
   * disappeared. Otherwise returns the current checkpoint.
   */
  private static Checkpoint start(
      Audit audit, String queue, @Nullable Checkpoint current, BrokerPosition position) {
    Instant sentAt = position.storedAfter(audit.now());
    if (current == null) {
      return new Checkpoint(
          position.offset(),
          !audit.hasGaps(),
          sentAt,
          audit.now(),
          audit.reuse(queue),
          audit.startOffset(queue, position.offset()));
    }
    if (current.exact() || audit.hasGaps()) {
      return current;
    }
    return new Checkpoint(
        Math.max(current.nextOffset(), position.offset()),
        true,
        sentAt,
        audit.now(),
        current.reuse(),
        current.startOffset());
  }

  /**
   * Deletes the rows of {@code settled_offset} below a checkpoint, which are no longer needed. Adds
   * rows for the offsets beyond the checkpoint that were found in the inbox, because the next audit
   * scans only newer inbox rows and would miss them.
   */
  private void compact(Handle handle, Audit audit, String queue, Checkpoint checkpoint) {
    SettledOffsets offsets = settings.settledOffsets();
    long next = checkpoint.nextOffset();
    if (audit.settledOffsetRows().stream()
        .anyMatch(offset -> offset.queue().equals(queue) && offset.offset() < next)) {
      offsets.deleteBelow(handle, new QueueOffset(queue, next));
    }
    offsets.add(
        handle,
        audit.offsetsAfterGap().stream()
            .filter(offset -> offset.queue().equals(queue) && offset.offset() >= next)
            .filter(offset -> offset.offset() < next + settings.mode().maxReceiveSize())
            .filter(offset -> !audit.settledOffsetRows().contains(offset))
            .sorted(Comparator.comparingLong(QueueOffset::offset))
            .toList());
  }

  /**
   * Adds rows for the offsets of queues without a checkpoint. A worker can be killed before it has
   * written the first one, and the queue's next message may come days later.
   */
  private void keepOffsetsWithoutCheckpoint(Handle handle, Audit audit, Set<String> queues) {
    List<QueueOffset> offsets =
        audit.offsetsAfterGap().stream()
            .filter(offset -> !queues.contains(offset.queue()))
            .filter(offset -> !audit.settledOffsetRows().contains(offset))
            .sorted(Comparator.comparing(QueueOffset::queue).thenComparingLong(QueueOffset::offset))
            .toList();
    if (!offsets.isEmpty()) {
      settings.settledOffsets().add(handle, offsets);
    }
  }

  /**
   * Discards the broker positions that were saved for {@linkplain #DELAYED_UPDATES delayed
   * updates}, because an offset reset invalidates them.
   */
  void clear() {
    recentPositions.clear();
  }
}
