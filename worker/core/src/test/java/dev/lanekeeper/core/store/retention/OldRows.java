package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Creates rows that are older than the retention period. */
public final class OldRows {
  private OldRows() {}

  /**
   * Inserts for each number an applied message in one of a thousand groups, and for each tenth an
   * ended group.
   *
   * @param numbers a table expression with the numbers from 1 in a column x
   */
  static void insert(Handle handle, String numbers) {
    handle.execute(
        """
        insert into inbox
          (consumer_group, source, event_id, topic, message_group, sequence, fingerprint,
           fate, attempts, received_at, settled_at, message_id, delivery_attempt, body)
        select '%s', concat('/test/old-', mod(x, 1000)), concat(x, ''), 'test',
               concat('old-', mod(x, 1000)), x,
               '0123456789012345678901234567890123456789012345678901234567890123', 'applied', 1,
               timestamp '2025-01-01 00:00:00',
               timestamp '2025-01-01 00:00:00',
               '01020304050607080900010203040506', 1, ?
          from %s
        """
            .formatted(CONSUMER_GROUP, numbers),
        "{\"amount\":\"12.50\"}".getBytes(UTF_8));
    handle.execute(
        """
        insert into message_group
          (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at)
        select '%s', 'test', concat('ended-', x), case when mod(x, 10) = 0 then 'ended' else 'open' end,
               x, 0, 'worker', timestamp '2025-01-01 00:00:00'
          from %s
        """
            .formatted(CONSUMER_GROUP, numbers));
  }

  /** Moves the stored timestamps into the past by the given number of days. */
  public static void daysPass(Handle handle, int days) {
    for (String column :
        new String[] {
          "inbox.settled_at",
          "held_message.held_at",
          "deferred_message.received_at",
          "message_group.changed_at",
          "message_group.active_at",
          "group_sweep.created_at",
          "group_sweep.starts_at",
          "attempt.last_started_at",
          "operator_action.done_at",
          "digest_owner.swept_at",
          "purge_turn.taken_at"
        }) {
      String[] parts = column.split("\\.", 2);
      handle.execute(
          "update %s set %s = %s - interval '%d' hour"
              .formatted(parts[0], parts[1], parts[1], days * 24));
    }
    handle.execute("update inbox_digest set settled_minute = settled_minute - ?", days * 24 * 60);
  }

  /** Lets some days pass, and runs a whole purge with the default retentions. */
  public static void expire(Jdbi jdbi, int days) {
    expire(jdbi, days, Optional.empty());
  }

  /** Does the same with a limit for digests. */
  public static void expire(Jdbi jdbi, int days, Optional<Duration> ids) {
    Retention retention =
        new Retention(Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), ids);
    jdbi.useHandle(handle -> daysPass(handle, days));
    Purge purge =
        new Purge(jdbi, CONSUMER_GROUP, "this", retention, TestParts.SERIAL, System::nanoTime);
    while (purge.next().moreMayFollow()) {
      // The loop condition purges one chunk.
    }
  }
}
