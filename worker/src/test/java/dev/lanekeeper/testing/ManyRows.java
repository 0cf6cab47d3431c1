package dev.lanekeeper.testing;

import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.program.database.Database;
import java.util.Map;

/**
 * Inserts many rows with one statement. Row {@code x} is one second younger than row {@code x - 1}.
 */
public record ManyRows(Database database) {
  private static final String TIME =
      "current_timestamp - interval '9' day + x * interval '1' second";

  private static final String GROUPS =
      """
      insert into message_group
        (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at)
      select 'tests', 'test', concat('g', x), :state, 0, 0, 'worker', <time>
        from <numbers>
      """;

  private static final String HELD =
      """
      insert into held_message
        (consumer_group, topic, message_group, position, status, why, source, event_id, fingerprint,
         message_keys, properties, body, message_id, delivery_attempt, born_at, attempts, last_error,
         received_at, held_at)
      select 'tests', 'test', <group>, x, :status, :why, '/many', concat('e', x), '',
             '', '{}', :body, concat('m', x), 1, <time>, 1, :error, <time>, <time>
        from <numbers>
      """;

  private static final String CLAIMED_EFFECTS =
      """
      insert into effect
        (consumer_group, source, event_id, name, topic, message_group, idempotency_key, state, epoch,
         owner, claimed_until, changed_at)
      select 'tests', '/many', concat('e', x), 'call', 'test', concat('g', x), concat('k', x),
             'in_progress', 1, 'worker', current_timestamp + interval '1' day, <time>
        from <numbers>
      """;

  /** Adds the groups {@code g1}, {@code g2} and so on. */
  public void groups(int rows, GroupState state) {
    insert(GROUPS, rows, Map.of("state", state.label()));
  }

  /** Adds a dead letter to each of the groups {@code g1}, {@code g2} and so on. */
  public void deadLetters(int rows, byte[] body, String error) {
    insert(
        HELD.replace("<group>", "concat('g', x)"),
        rows,
        Map.of("status", "dead", "why", "rejected", "body", body, "error", error));
  }

  /** Adds held messages or dead letters to the group {@code A}, from position 1. */
  public void inGroupA(int rows, HeldStatus status, Reason reason) {
    insert(
        HELD.replace("<group>", "'A'"),
        rows,
        Map.of(
            "status", status.label(), "why", reason.label(), "body", new byte[1], "error", "old"));
    database
        .jdbi()
        .useHandle(handle -> handle.execute("update message_group set last_position = ?", rows));
  }

  public void claimedEffects(int rows) {
    insert(CLAIMED_EFFECTS, rows, Map.of());
  }

  private void insert(String template, int rows, Map<String, ?> values) {
    String sql =
        template
            .replace("<time>", TIME)
            .replace("<numbers>", TestDatabase.of(database.product()).numbersTo(rows));
    database
        .withoutTimeLimits()
        .useHandle(handle -> handle.createUpdate(sql).bindMap(values).execute());
  }
}
