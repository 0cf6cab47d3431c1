package dev.lanekeeper.worker.loss;

import dev.lanekeeper.worker.loss.Checkpoints.Checkpoint;
import dev.lanekeeper.worker.message.QueueOffset;
import dev.lanekeeper.worker.store.SettledOffsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Advances the checkpoints after an {@link Audit} that found no loss. An exact checkpoint passes
 * only offsets that the same transaction has seen recorded, so it never hides a loss. Not
 * thread-safe.
 */
final class CheckpointWriter {

  /**
   * With gaps, a checkpoint follows the broker this many updates late. After a failover, the other
   * workers need that time to find their own commits missing.
   */
  static final int DELAYED_UPDATES = 10;

  /** The broker delivers at most this many messages beyond an unacknowledged one. */
  private static final int MAX_BATCH_SIZE = 32;

  private final LossSettings settings;
  private final Deque<Map<String, BrokerPosition>> recentPositions = new ArrayDeque<>();

  CheckpointWriter(LossSettings settings) {
    this.settings = settings;
  }

  /**
   * Writes the checkpoints, and returns them. The caller has locked them before the audit.
   *
   * @param last whether the worker stops, so that no later update follows
   */
  Map<String, Checkpoint> write(Handle handle, Audit audit, boolean last) {
    Map<String, BrokerPosition> positions = audit.expected().positions();
    recentPositions.addLast(positions);
    Map<String, BrokerPosition> delayed =
        recentPositions.size() > DELAYED_UPDATES ? recentPositions.removeFirst() : Map.of();
    Map<String, BrokerPosition> followed = audit.hasGaps() && !last ? delayed : positions;

    Map<String, Checkpoint> next = new TreeMap<>();
    audit
        .checkpoints()
        .forEach(
            (queue, checkpoint) ->
                next.put(queue, advance(audit, queue, checkpoint, followed.get(queue))));
    audit
        .expected()
        .startingPoints()
        .forEach((queue, position) -> next.put(queue, start(audit, next.get(queue), position)));

    Checkpoints checkpoints = settings.checkpoints();
    checkpoints.write(handle, audit.checkpoints(), next);
    next.forEach((queue, checkpoint) -> compact(handle, audit, queue, checkpoint));
    checkpoints.markScanned(handle, audit.now(), settings.inboxRetention());
    if (audit.hasUnreportedGaps()) {
      checkpoints.markGaps(handle);
    }
    return next;
  }

  private static Checkpoint advance(
      Audit audit, String queue, Checkpoint current, @Nullable BrokerPosition position) {
    long offset = audit.reached(queue);
    Instant sentAt = current.sentAt();
    if (position != null && position.offset() >= current.nextOffset()) {
      offset = audit.hasGaps() ? Math.max(offset, position.offset()) : offset;
      sentAt = position.offset() <= offset ? position.sentAt() : sentAt;
    }
    return new Checkpoint(
        offset,
        audit.isExact(queue),
        sentAt,
        offset == current.nextOffset() ? current.advancedAt() : audit.now());
  }

  /**
   * Starts a checkpoint at the broker's position if the queue is new, or if its gaps have ended.
   */
  private static Checkpoint start(
      Audit audit, @Nullable Checkpoint current, BrokerPosition position) {
    if (current == null || isRecreated(current, position)) {
      return new Checkpoint(position.offset(), !audit.hasGaps(), position.sentAt(), audit.now());
    }
    if (current.exact() || audit.hasGaps()) {
      return current;
    }
    return new Checkpoint(
        Math.max(current.nextOffset(), position.offset()), true, position.sentAt(), audit.now());
  }

  /** Returns whether the topic was deleted and created again: its first message is a new one. */
  private static boolean isRecreated(Checkpoint current, BrokerPosition position) {
    return position.offset() == 0
        && current.nextOffset() > 0
        && position.sentAt().isAfter(current.sentAt())
        && position.sentAt().isAfter(current.advancedAt());
  }

  /**
   * Deletes the offsets that a checkpoint has passed, and stores those that the next scan would
   * miss.
   */
  private void compact(Handle handle, Audit audit, String queue, Checkpoint checkpoint) {
    SettledOffsets offsets = settings.settledOffsets();
    long next = checkpoint.nextOffset();
    if (audit.stored().stream()
        .anyMatch(offset -> offset.queue().equals(queue) && offset.offset() < next)) {
      offsets.deleteBelow(handle, new QueueOffset(queue, next));
    }
    LongStream.range(next, next + MAX_BATCH_SIZE)
        .mapToObj(offset -> new QueueOffset(queue, offset))
        .filter(offset -> audit.ahead().contains(offset) && !audit.stored().contains(offset))
        .forEach(offset -> offsets.add(handle, offset));
  }

  /** Forgets the positions from before a rewind. */
  void clear() {
    recentPositions.clear();
  }
}
