package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.jdbc.Rows;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Reads and writes the pauses of consumer groups. The database's clock decides when a pause is
 * over. Stateless and thread-safe.
 */
public final class ConsumerPauses {
  private static final String CURRENT =
      """
      select author, reason, paused_at, paused_until
        from consumer_pause
       where consumer_group = :consumer_group
         and (paused_until is null or paused_until > current_timestamp)
      """;

  private static final String INSERT =
      """
      insert into consumer_pause
        (consumer_group, author, reason, paused_at, paused_until)
      values
        (:consumer_group, :author, :reason, current_timestamp, :until)
      """;

  private static final String DELETE =
      """
      delete from consumer_pause
       where consumer_group = :consumer_group
      """;

  private static final String DELETE_EXPIRED = DELETE + " and paused_until <= current_timestamp";

  /** Returns the pause of a consumer group, if there is one. */
  public Optional<ConsumerPause> current(Handle handle, String consumerGroup) {
    Query query = handle.createQuery(CURRENT).bind("consumer_group", consumerGroup);
    return Rows.of(query, ConsumerPause.class).findOne();
  }

  /** Pauses a consumer group. An earlier pause is replaced. */
  public void begin(
      Handle handle, String consumerGroup, String author, String reason, Optional<Instant> until) {
    end(handle, consumerGroup);
    beginUnlessPaused(handle, consumerGroup, author, reason, until);
  }

  /** Pauses a consumer group. Fails with a duplicate key if it is already paused. */
  public void beginUnlessPaused(
      Handle handle, String consumerGroup, String author, String reason, Optional<Instant> until) {
    handle.createUpdate(DELETE_EXPIRED).bind("consumer_group", consumerGroup).execute();
    handle
        .createUpdate(INSERT)
        .bind("consumer_group", consumerGroup)
        .bind("author", author)
        .bind("reason", reason)
        .bind("until", until.map(Timestamp::from))
        .execute();
  }

  /** Ends the pause of a consumer group. */
  public void end(Handle handle, String consumerGroup) {
    handle.createUpdate(DELETE).bind("consumer_group", consumerGroup).execute();
  }
}
