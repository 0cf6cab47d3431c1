package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.store.consumer.ConsumerGroups;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/**
 * The acknowledged messages of a topic that wait for a consumer group without a live worker. That
 * service may only be stopped. But if its workers continue under another name, they overtake these
 * messages and never apply them. Immutable.
 *
 * @param name the name under which the messages are stored; see {@link ConsumerNames}
 */
public record LeftBehind(String name, String topic, long deferred, long unordered, long held) {
  public static final String CONSEQUENCE =
      "only a worker of that consumer group applies them, and workers under a new name overtake them";

  public static final String REMEDY =
      "unless that service is only stopped, see worker/docs/upgrades.md#change-the-consumer-group-or-schema";

  /** Reads all deferred and unordered messages, of which workers store only a limited number. */
  private static final String OF_OTHERS =
      """
      select consumer_group as name, topic, sum(deferred) as deferred, sum(unordered) as unordered,
             0 as held
        from (select consumer_group, topic, 1 as deferred, 0 as unordered from deferred_message
              union all
              select consumer_group, topic, 0 as deferred, 1 as unordered from unordered_message) waiting
       where topic = :topic and consumer_group <> :consumer_group
       group by consumer_group, topic
      """;

  private static final String COUNT_HELD =
      """
      select count(*) from held_message
       where consumer_group = :consumer_group and status = 'held' and topic = :topic
      """;

  /** Returns what other consumer groups have left of a consumer's topic. */
  public static List<LeftBehind> find(Handle handle, TopicConsumer consumer) {
    Map<String, String> topic = Map.of("topic", consumer.topic());
    Map<String, LeftBehind> others = new TreeMap<>();
    for (String name : new ConsumerGroups().withHeldMessages(handle)) {
      others.put(name, new LeftBehind(name, consumer.topic(), 0, 0, 0));
    }
    others.remove(consumer.name());
    Rows.list(handle, consumer.name(), LeftBehind.class, OF_OTHERS, topic)
        .forEach(other -> others.put(other.name, other));
    return others.values().stream()
        .filter(other ->
            new WorkerRows().list(handle, other.name).stream().noneMatch(WorkerRow::isAlive))
        .map(other ->
            other.withHeld(Rows.list(handle, other.name, Long.class, COUNT_HELD, topic).getFirst()))
        .filter(other -> other.deferred + other.unordered + other.held > 0)
        .toList();
  }

  private LeftBehind withHeld(long messages) {
    return new LeftBehind(name, topic, deferred, unordered, messages);
  }

  /** Returns the consumer group, as RocketMQ knows it. */
  public String consumerGroup() {
    return ConsumerNames.groupOf(name);
  }

  public String describe() {
    StringJoiner messages = new StringJoiner(" and ");
    if (deferred > 0) {
      messages.add(CountText.of(deferred, "deferred message"));
    }
    if (unordered > 0) {
      messages.add(CountText.of(unordered, "unordered message"));
    }
    if (held > 0) {
      messages.add(CountText.of(held, "held message"));
    }
    return "consumer group "
        + consumerGroup()
        + " has "
        + messages
        + " of topic "
        + topic
        + ", but no worker";
  }
}
