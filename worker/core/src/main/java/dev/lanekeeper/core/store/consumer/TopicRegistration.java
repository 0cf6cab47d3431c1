package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.ProgramException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Records that a worker receives a topic, under one of the {@link ConsumerNames}. Thread-safe.
 *
 * @param configured all topics that this process receives with the consumer group
 */
public record TopicRegistration(ConsumerNames names, String topic, Collection<String> configured) {
  private static final String LOCK = ConsumerNames.RECORDED_TOPIC + " for update";

  private static final String INSERT =
      """
      insert into consumer_rule (consumer_group, name, setting, changed_at)
      values (:consumer_group, 'topic', :topic, current_timestamp)
      on conflict do nothing
      """;

  private static final String UPDATE =
      """
      update consumer_rule
         set setting = :topic,
             changed_at = current_timestamp
       where consumer_group = :consumer_group and name = 'topic' and setting <> :topic
      """;

  /**
   * Lists the topic again if it was removed, assigns its name if it has none, and returns the name.
   *
   * @throws ProgramException if several configured topics have rows under the group's own name
   */
  public String register(Jdbi jdbi) {
    String expected = jdbi.withHandle(handle -> names.find(handle, topic, configured));
    jdbi.useTransaction(handle -> new RemovedTopics(expected).restore(handle, topic));
    if (jdbi.withHandle(handle -> recordedTopic(handle, expected)).equals(Optional.of(topic))) {
      return expected;
    }
    // On MariaDB, two transactions that insert and then lock the same row would deadlock.
    String first = Collections.min(configured);
    jdbi.useTransaction(it -> write(it, INSERT, names.group(), names.ownTopic(it).orElse(first)));
    return jdbi.inTransaction(this::assign);
  }

  private String assign(Handle handle) {
    ConsumerNames.topic(handle, LOCK, names.group());
    String name = names.find(handle, topic, configured);
    if (name.equals(names.group())) {
      write(handle, UPDATE, name, topic);
    } else if (recordedTopic(handle, name).isEmpty()) {
      inheritPause(handle, name);
      write(handle, INSERT, name, topic);
    }
    return name;
  }

  /** Pauses a new topic if an operator has paused all the others. */
  private void inheritPause(Handle handle, String name) {
    ConsumerPauses pauses = new ConsumerPauses();
    List<String> others = names.names(handle);
    if (others.stream().allMatch(other -> pauses.current(handle, other).isPresent())
        && new CommitLosses(others.getFirst()).list(handle).isEmpty()) {
      pauses
          .current(handle, others.getFirst())
          .ifPresent(it -> pauses.begin(handle, name, it.author(), it.reason(), it.until()));
    }
  }

  private static Optional<String> recordedTopic(Handle handle, String name) {
    return ConsumerNames.topic(handle, ConsumerNames.RECORDED_TOPIC, name);
  }

  private static void write(Handle handle, String sql, String name, String topic) {
    handle.createUpdate(sql).bind("consumer_group", name).bind("topic", topic).execute();
  }
}
