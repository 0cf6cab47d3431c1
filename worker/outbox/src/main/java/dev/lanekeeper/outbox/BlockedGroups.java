package dev.lanekeeper.outbox;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the message groups that are blocked by an outbox row which an operator must correct. Each
 * such row is logged once and retried periodically. Not thread-safe.
 */
final class BlockedGroups {
  private static final Logger log = LoggerFactory.getLogger("dev.lanekeeper.events");
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

  private final LongSupplier nanoTime;
  private final Map<String, BlockedRow> groups = new HashMap<>();

  BlockedGroups(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  private record BlockedRow(long sequence, long retryAtNanos) {}

  /** Blocks the group of a row that cannot be sent. */
  void block(OutboxRow row, String problem) {
    long retryAtNanos = nanoTime.getAsLong() + RETRY_INTERVAL.toNanos();
    BlockedRow before =
        groups.put(row.messageGroup(), new BlockedRow(row.sequence(), retryAtNanos));
    if (before == null || before.sequence() != row.sequence()) {
      log.error(
          "{} cannot be sent: {}. Its group is blocked, and other groups continue. Correct the"
              + " row in the database, but keep its topic, message group and sequence",
          row,
          problem);
    }
  }

  /** Unblocks the group of a row that was sent. */
  void unblock(OutboxRow row) {
    if (groups.remove(row.messageGroup()) != null) {
      log.info("{} was sent; its group continues", row);
    }
  }

  /** Returns the groups whose retry is not due yet. */
  List<String> excluded() {
    long now = nanoTime.getAsLong();
    return groups.entrySet().stream()
        .filter(entry -> now - entry.getValue().retryAtNanos() < 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Unblocks the groups whose row another process has sent or deleted. */
  void retain(BiPredicate<String, Long> isUnsent) {
    groups
        .entrySet()
        .removeIf(entry -> !isUnsent.test(entry.getKey(), entry.getValue().sequence()));
  }

  int count() {
    return groups.size();
  }
}
