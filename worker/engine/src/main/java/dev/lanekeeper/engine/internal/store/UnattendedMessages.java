package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** How many messages wait in the database for a consumer group without a live worker. Immutable. */
public record UnattendedMessages(long deferred, long unordered, long held) {
  private static final String COUNT =
      """
      select (select count(*) from deferred_message
               where consumer_group = :consumer_group) as deferred,
             (select count(*) from unordered_message
               where consumer_group = :consumer_group) as unordered,
             (select coalesce(sum(held_count), 0) from message_group
               where consumer_group = :consumer_group
                 and state in ('waiting', 'parked', 'paused')) as held
      """;

  /** Counts the messages, unless one of the consumer group's workers is alive. */
  public static Optional<UnattendedMessages> count(
      Handle handle, String consumerGroup, List<WorkerRow> workers) {
    return workers.stream().anyMatch(WorkerRow::isAlive)
        ? Optional.empty()
        : Optional.of(
            Rows.list(handle, consumerGroup, UnattendedMessages.class, COUNT, Map.of()).getFirst());
  }

  public long total() {
    return deferred + unordered + held;
  }
}
