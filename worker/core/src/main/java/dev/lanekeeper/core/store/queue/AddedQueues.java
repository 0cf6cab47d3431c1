package dev.lanekeeper.core.store.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Records the queues that a topic had when workers first read its route, and the added queues whose
 * first messages the broker has skipped. Only the route tells an added queue from a quiet one,
 * which has no checkpoint either. The records are rows of {@code consumer_rule}. Thread-safe.
 */
public record AddedQueues(String consumerGroup, String topic) {
  private static final String SELECT =
      """
      select setting
        from consumer_rule
       where consumer_group = :consumer_group and name = :name and changed_at >= :changed_at
      """;

  private static final String INSERT =
      """
      insert into consumer_rule (consumer_group, name, setting, changed_at)
      values (:consumer_group, :name, :setting, current_timestamp)
      on conflict do nothing
      """;

  private static final String DELETE =
      "delete from consumer_rule where consumer_group = :consumer_group and name = :name";

  /** Records the topic's original queues, unless they are recorded. */
  public void recordOriginal(Handle handle, Map<String, Integer> queuesByBroker) {
    List<String> queues = new ArrayList<>();
    queuesByBroker.forEach((broker, count) -> {
      for (int id = 0; id < count; id++) {
        queues.add(new QueueKey(broker, id).toString());
      }
    });
    insert(handle, originalRow(), String.join(",", queues));
  }

  /** Returns whether a queue was added; false while the original queues are unknown. */
  public boolean isAdded(Handle handle, String queue) {
    return read(handle, originalRow(), Instant.EPOCH)
        .filter(original -> !List.of(original.split(",", -1)).contains(queue))
        .isPresent();
  }

  /** Records that the first messages of a queue were never received. */
  public void markSkipped(Handle handle, String queue) {
    insert(handle, skippedRow(queue), queue);
  }

  /** Returns whether a queue was marked as skipped since a time, and has not been rewound. */
  public boolean isSkippedSince(Handle handle, String queue, Instant time) {
    return read(handle, skippedRow(queue), time).isPresent();
  }

  /** Records that a queue was rewound to its first message. */
  public void markRewound(Handle handle, String queue) {
    bind(handle.createUpdate(DELETE), skippedRow(queue)).execute();
  }

  private String originalRow() {
    return "queues " + digest(topic);
  }

  private String skippedRow(String queue) {
    return "skipped " + digest(topic + "/" + queue);
  }

  /** Returns 32 characters, because a row's name has at most 40. This is a stored format. */
  private static String digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().replace("-", "");
  }

  private Optional<String> read(Handle handle, String name, Instant since) {
    return bind(handle.createQuery(SELECT), name)
        .bind("changed_at", Timestamp.from(since))
        .mapTo(String.class)
        .findOne();
  }

  private void insert(Handle handle, String name, String setting) {
    bind(handle.createUpdate(INSERT), name).bind("setting", setting).execute();
  }

  private <S extends SqlStatement<S>> S bind(S statement, String name) {
    return statement.bind("consumer_group", consumerGroup).bind("name", name);
  }
}
