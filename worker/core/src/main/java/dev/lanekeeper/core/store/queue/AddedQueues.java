package dev.lanekeeper.core.store.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Records the queues that a topic had when workers first read its route. Only the route tells an
 * added queue from a quiet one, which has no checkpoint either. The record is a row of {@code
 * consumer_rule}. Thread-safe.
 */
public record AddedQueues(String consumerGroup, String topic) {
  private static final String SELECT =
      """
      select setting, changed_at
        from consumer_rule
       where consumer_group = :consumer_group and name = :name
      """;

  private static final String INSERT =
      """
      insert into consumer_rule (consumer_group, name, setting, changed_at)
      values (:consumer_group, :name, :setting, current_timestamp)
      on conflict do nothing
      """;

  private static final String DELETE =
      "delete from consumer_rule where consumer_group = :consumer_group and name = :name";

  /** The queues that were not added, and when they were recorded. */
  public record Original(Set<String> queues, Instant recordedAt) {}

  /** Records the topic's original queues, unless they are recorded. */
  public void recordOriginal(Handle handle, Map<String, Integer> queuesByBroker) {
    List<String> queues = new ArrayList<>();
    queuesByBroker.forEach((broker, count) -> {
      for (int id = 0; id < count; id++) {
        queues.add(new QueueKey(broker, id).toString());
      }
    });
    bind(handle.createUpdate(INSERT)).bind("setting", String.join(",", queues)).execute();
  }

  /** Returns the original queues; empty while they are unknown. */
  public Optional<Original> read(Handle handle) {
    return bind(handle.createQuery(SELECT))
        .map((row, _) ->
            new Original(
                Set.copyOf(List.of(row.getString("setting").split(",", -1))),
                row.getTimestamp("changed_at").toInstant()))
        .findOne();
  }

  /** Deletes the record, so that the queues of the next route count as the original ones. */
  public void forget(Handle handle) {
    bind(handle.createUpdate(DELETE)).execute();
  }

  /**
   * Returns the name of the row, which has at most 40 characters. This is a stored format. Version
   * 1.2.0 has another row, which can lack the quiet queues of a takeover or a recreated topic.
   */
  private String rowName() {
    return "route " + UUID.nameUUIDFromBytes(topic.getBytes(UTF_8)).toString().replace("-", "");
  }

  private <S extends SqlStatement<S>> S bind(S statement) {
    return statement.bind("consumer_group", consumerGroup).bind("name", rowName());
  }
}
