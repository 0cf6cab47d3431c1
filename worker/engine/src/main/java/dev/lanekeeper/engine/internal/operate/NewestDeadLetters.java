package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.engine.internal.store.GroupKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/** Lists dead letters without their payloads, newest first. Takes no locks. Thread-safe. */
public final class NewestDeadLetters {
  private static final String PAGE =
      """
      select topic, message_group, position, why, source, event_id, attempts, last_error, held_at
        from held_message
       where consumer_group = :consumer_group and status = 'dead' and why <> 'replaced'
       order by held_at desc, message_group, position
       fetch first :max_rows rows only
      """;

  private final Jdbi jdbi;

  public NewestDeadLetters(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  public record Row(
      GroupKey group,
      long position,
      String reason,
      String dedupKey,
      int attempts,
      Optional<String> lastError,
      Instant heldAt) {
    /** Returns the name by which commands refer to the dead letter. */
    public String name() {
      return group.name() + "/" + position;
    }
  }

  /** Returns the latest dead letters, newest first. */
  public List<Row> read(String consumerGroup, int limit) {
    return jdbi.withHandle(
        handle ->
            handle
                .createQuery(PAGE)
                .bind("consumer_group", consumerGroup)
                .bind("max_rows", limit)
                .map((row, context) -> row(consumerGroup, row))
                .list());
  }

  private static Row row(String consumerGroup, ResultSet row) throws SQLException {
    return new Row(
        new GroupKey(consumerGroup, row.getString("topic"), row.getString("message_group")),
        row.getLong("position"),
        row.getString("why"),
        row.getString("source") + "#" + row.getString("event_id"),
        row.getInt("attempts"),
        Optional.ofNullable(row.getString("last_error")),
        row.getTimestamp("held_at").toInstant());
  }
}
