package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.Columns;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Counts the unfinished attempts to decode a message. Its dedup key is still unknown, so its row in
 * {@code attempt} has the RocketMQ message id, under a source of its own. Immutable.
 */
public record DecodingAttempts(String consumerGroup, String messageId) {
  private static final String SOURCE = "lanekeeper:decoding";

  private static final String INSERT =
      """
      insert into attempt (consumer_group, source, event_id, started, last_started_at)
      values (:consumer_group, :source, :event_id, 0, current_timestamp)
      on conflict do nothing
      """;

  private static final String WHERE =
      " where consumer_group = :consumer_group and source = :source and event_id = :event_id";

  private static final String READ = "select started from attempt" + WHERE;

  private static final String START =
      "update attempt set started = started + 1, last_started_at = current_timestamp" + WHERE;

  private static final String DELETE = "delete from attempt" + WHERE;

  public int read(Handle handle) {
    return bind(handle.createQuery(READ)).mapTo(Integer.class).findOne().orElse(0);
  }

  /** Records that an attempt is about to start. */
  public void start(Handle handle) {
    bind(handle.createUpdate(INSERT)).execute();
    bind(handle.createUpdate(START)).execute();
  }

  public void delete(Handle handle) {
    bind(handle.createUpdate(DELETE)).execute();
  }

  private <S extends SqlStatement<S>> S bind(S statement) {
    return Columns.bindKey(statement, consumerGroup, new DedupKey(SOURCE, messageId));
  }
}
