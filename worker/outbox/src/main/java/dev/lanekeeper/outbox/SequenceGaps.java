package dev.lanekeeper.outbox;

import dev.lanekeeper.common.output.CountText;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the message groups that wait because the outbox row with their next sequence number is
 * uncommitted or was never written. Logs when the first gap appears and when the last one closes.
 * Not thread-safe.
 */
final class SequenceGaps {
  private static final Logger log = LoggerFactory.getLogger("dev.lanekeeper.events");

  private static final String WAITING =
      """
      select count(*) as message_groups, coalesce(min(missing), 0) as first_missing
        from (select first_unsent, LAST_SENT + 1 as missing
                from (select topic, message_group, min(sequence) as first_unsent
                        from outbox force index (outbox_by_state)
                       where topic = :topic
                         and sent_at is null
                       group by topic, message_group) unsent) heads
       where first_unsent > missing
      """
          .replace("LAST_SENT", OutboxRows.LAST_SENT);

  private final String topic;
  private GapCount latestCount = new GapCount(0, 0);

  SequenceGaps(String topic) {
    this.topic = topic;
  }

  /**
   * The result of a count.
   *
   * @param groups the number of waiting groups
   * @param first the lowest missing sequence, or 0
   */
  record GapCount(long groups, long first) {}

  /** Counts the waiting groups, and logs a change from or to zero. */
  void count(Handle handle) {
    GapCount before = latestCount;
    latestCount =
        handle
            .createQuery(WAITING)
            .bind("topic", topic)
            .map((row, _) ->
                new GapCount(row.getLong("message_groups"), row.getLong("first_missing")))
            .one();
    if (before.groups() == 0 && latestCount.groups() > 0) {
      log.warn(
          "waiting for a missing sequence number in topic {}: {}, the first for {}. Other groups"
              + " continue. The query in sql/README.md lists the waiting groups",
          topic,
          CountText.of(latestCount.groups(), "message group"),
          latestCount.first());
    } else if (before.groups() > 0 && latestCount.groups() == 0) {
      log.info("no message group of topic {} waits for a missing sequence number any more", topic);
    }
  }

  /** Returns the result of the latest count. */
  GapCount latestCount() {
    return latestCount;
  }
}
