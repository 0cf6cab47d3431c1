package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.store.IncomingMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The commits that this worker expects to find in the database, as known from the broker's
 * acknowledged offsets and from its own transactions. An {@link Audit} verifies that none was lost,
 * for example in a restore. A queue's <em>checkpoint</em> is the offset below which the database
 * has the results of all messages. Thread-safe.
 *
 * <p>Only the latest applied messages are kept. A replica or backup contains all commits up to some
 * moment, so if it has the latest commits, it also has the earlier ones.
 */
final class ExpectedCommits {

  private final Map<String, BrokerPosition> positions = new HashMap<>();
  private final Map<String, BrokerPosition> startingPoints = new HashMap<>();
  private final Map<String, Checkpoints.Checkpoint> checkpoints = new HashMap<>();
  private final Set<QueueOffset> settled = new HashSet<>();
  private final Deque<Commit> commits = new ArrayDeque<>();
  private final Optional<Duration> inboxRetention;
  private final LongSupplier nanoTime;
  private long commitCount;
  private long changes;
  private boolean hasOtherConsumers;
  private boolean hadOtherConsumers;
  private Instant resolvedAt = Instant.EPOCH;

  private record Commit(long number, IncomingMessage message, long nanoTime) {}

  /**
   * The expectations at one moment. The snapshot must be taken before the database is read.
   *
   * @param positions the first unacknowledged offset of each queue, as last reported by the broker
   * @param startingPoints the lowest such offset reported for each queue since the checkpoints were
   *     last updated
   * @param checkpoints the checkpoints after that update
   * @param settled the offsets that this worker has recorded in {@code settled_offset}, and that no
   *     checkpoint covers yet
   * @param applied the messages that this worker applied last
   * @param resolvedAt when a loss was last resolved, as far as this worker knows
   * @param hadOtherConsumers whether the group has had consumers other than workers since the
   *     checkpoints were last updated
   */
  record Snapshot(
      Map<String, BrokerPosition> positions,
      Map<String, BrokerPosition> startingPoints,
      Map<String, Checkpoints.Checkpoint> checkpoints,
      Set<QueueOffset> settled,
      List<IncomingMessage> applied,
      Instant resolvedAt,
      boolean hadOtherConsumers) {

    /** Returns a copy that expects no offsets of the given queues. */
    Snapshot without(Set<String> queues) {
      return new Snapshot(
          without(positions, queues),
          without(startingPoints, queues),
          without(checkpoints, queues),
          settled.stream()
              .filter(offset -> !queues.contains(offset.queue()))
              .collect(Collectors.toSet()),
          applied,
          resolvedAt,
          hadOtherConsumers);
    }

    private static <T> Map<String, T> without(Map<String, T> byQueue, Set<String> queues) {
      Map<String, T> rest = new HashMap<>(byQueue);
      rest.keySet().removeAll(queues);
      return rest;
    }
  }

  ExpectedCommits(Optional<Duration> inboxRetention, LongSupplier nanoTime) {
    this.inboxRetention = inboxRetention;
    this.nanoTime = nanoTime;
  }

  synchronized void position(String queue, BrokerPosition position) {
    expectBelow(queue, position);
    startingPoints.merge(
        queue, position, (known, next) -> next.offset() < known.offset() ? next : known);
  }

  /**
   * Records an offset whose message has an unknown time. It can prove a loss, but is no starting
   * point: only the time distinguishes a rewind from a topic that was created again, and the
   * queue's next delivery has one.
   */
  synchronized void positionWithoutTime(QueueOffset next) {
    expectBelow(next.queue(), BrokerPosition.withoutTime(next.offset()));
  }

  private void expectBelow(String queue, BrokerPosition position) {
    BrokerPosition before = positions.get(queue);
    if (before == null || position.offset() > before.offset()) {
      changes++;
    }
    // Several threads report positions, possibly out of order, so keep the highest offset.
    positions.merge(
        queue, position, (known, next) -> next.offset() >= known.offset() ? next : known);
  }

  synchronized void settled(QueueOffset offset) {
    settled.add(offset);
    changes++;
  }

  /** Returns a number that grows with each commit, and whenever a queue advances. */
  synchronized long changes() {
    return changes + commitCount;
  }

  synchronized void otherConsumers(boolean present) {
    hasOtherConsumers = present;
    changes += present ? 1 : 0; // Their gaps must be reported to the other workers.

    hadOtherConsumers |= present;
  }

  synchronized Instant resolvedAt() {
    return resolvedAt;
  }

  synchronized long commitCount() {
    return commitCount;
  }

  /**
   * Records that the transaction which applied a message has committed. Discards the commits that
   * are known to precede it, because verifying this commit also verifies them.
   *
   * @param earlierCommits the value of {@link #commitCount} while the transaction was open
   */
  synchronized void applied(IncomingMessage message, long earlierCommits) {
    while (!commits.isEmpty() && commits.getFirst().number() <= earlierCommits) {
      commits.removeFirst();
    }
    commits.addLast(new Commit(++commitCount, message, nanoTime.getAsLong()));
  }

  /** Returns whether a queue has had a delivery, but has no checkpoint yet. */
  synchronized boolean hasNewQueue() {
    return !checkpoints.keySet().containsAll(startingPoints.keySet());
  }

  /** Records the committed checkpoints that were computed from an audit. */
  synchronized void checkpointed(Audit audit, Map<String, Checkpoints.Checkpoint> committed) {
    Snapshot used = audit.expected();
    audit.truncatedQueues().forEach(this::forget);
    used.startingPoints().forEach(startingPoints::remove);
    if (used.hadOtherConsumers()) {
      hadOtherConsumers = hasOtherConsumers;
    }
    checkpoints.putAll(committed);
    settled.removeIf(offset -> {
      Checkpoints.Checkpoint checkpoint = checkpoints.get(offset.queue());
      return checkpoint != null && offset.offset() < checkpoint.nextOffset();
    });
  }

  /** Stops expecting the offsets of a queue, because the broker uses some of them again. */
  synchronized void forget(String queue) {
    positions.remove(queue);
    startingPoints.remove(queue);
    checkpoints.remove(queue);
    settled.removeIf(offset -> offset.queue().equals(queue));
  }

  synchronized Snapshot snapshot() {
    // Stop expecting commits that are older than half the inbox retention. Their inbox rows will
    // be purged, and a purged row must not be mistaken for a lost commit.
    inboxRetention.ifPresent(retention ->
        commits.removeIf(commit ->
            Duration.ofNanos(nanoTime.getAsLong() - commit.nanoTime())
                    .compareTo(retention.dividedBy(2))
                > 0));
    return new Snapshot(
        Map.copyOf(positions),
        Map.copyOf(startingPoints),
        Map.copyOf(checkpoints),
        Set.copyOf(settled),
        commits.stream().map(Commit::message).toList(),
        resolvedAt,
        hadOtherConsumers);
  }

  /**
   * Discards all expectations, because a loss was resolved at the given time by an offset reset or
   * by an operator who accepted it.
   */
  synchronized void clear(Instant resolution) {
    positions.clear();
    startingPoints.clear();
    checkpoints.clear();
    settled.clear();
    commits.clear();
    resolvedAt = resolution;
  }
}
