package dev.lanekeeper.core.store.consumer;

import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Finds the other consumer groups that have received a topic with the same handler, in the same
 * tables. A new consumer group would repeat their work. Thread-safe.
 */
public record Predecessors(String consumerGroup, String topic) {

  /** Versions without checkpoints have only message groups. */
  private static final String SELECT =
      """
      select h.consumer_group
        from consumer_handler h
       where h.name = :name
         and (exists (select 1 from topic_checkpoint t
                       where t.consumer_group = h.consumer_group and t.topic = :topic)
              or exists (select 1 from message_group g
                          where g.consumer_group = h.consumer_group and g.topic = :topic))
      """;

  /** Returns the sorted names, as RocketMQ knows them, of those that had one of the handlers. */
  public List<String> with(Handle handle, List<String> handlers) {
    return handlers.stream()
        .flatMap(name ->
            handle
                .createQuery(SELECT)
                .bind("name", name)
                .bind("topic", topic)
                .mapTo(String.class)
                .list()
                .stream())
        .map(ConsumerNames::groupOf)
        .filter(group -> !group.equals(consumerGroup))
        .distinct()
        .sorted()
        .toList();
  }
}
