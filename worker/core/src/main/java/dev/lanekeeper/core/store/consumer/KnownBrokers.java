package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.jdbc.Rows;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Records which brokers have served a consumer group, and which of them are missing. RocketMQ drops
 * a dead broker from all routes, so its undelivered messages are otherwise invisible. Stateless and
 * thread-safe.
 */
public final class KnownBrokers {
  private static final String LIST =
      """
      select topic, broker as name, missing_since
        from known_broker
       where consumer_group = :consumer_group
       order by topic, broker
      """;

  private static final String INSERT =
      """
      insert into known_broker (consumer_group, topic, broker)
      values (:consumer_group, :topic, :broker)
      on conflict do nothing
      """;

  private static final String MARK_MISSING =
      """
      update known_broker
         set missing_since = current_timestamp
       where consumer_group = :consumer_group
         and topic = :topic
         and broker = :broker
         and missing_since is null
      """;

  private static final String MARK_PRESENT =
      """
      update known_broker
         set missing_since = null
       where consumer_group = :consumer_group
         and topic = :topic
         and broker = :broker
      """;

  private static final String DELETE =
      """
      delete from known_broker
       where consumer_group = :consumer_group
         and topic = :topic
         and broker = :broker
      """;

  /** Returns the brokers of all topics of a consumer group, as the workers last saw them. */
  public List<KnownBroker> list(Handle handle, String consumerGroup) {
    Query query = handle.createQuery(LIST).bind("consumer_group", consumerGroup);
    return Rows.of(query, KnownBroker.class).list();
  }

  /** Returns the brokers of one topic, as the workers last saw them. */
  public List<KnownBroker> list(Handle handle, String consumerGroup, String topic) {
    return list(handle, consumerGroup).stream()
        .filter(broker -> broker.topic().equals(topic))
        .toList();
  }

  /** Returns the brokers that the workers have reported as missing. */
  public List<KnownBroker> missing(Handle handle, String consumerGroup) {
    return list(handle, consumerGroup).stream().filter(KnownBroker::isMissing).toList();
  }

  /** Records the brokers of the current route. Writes nothing unless the route has changed. */
  public void record(Handle handle, String consumerGroup, String topic, Set<String> route) {
    Set<String> added = new TreeSet<>(route);
    for (KnownBroker known : list(handle, consumerGroup, topic)) {
      boolean missing = !added.remove(known.name());
      if (missing != known.isMissing()) {
        write(handle, missing ? MARK_MISSING : MARK_PRESENT, consumerGroup, topic, known.name());
      }
    }
    added.forEach(broker -> write(handle, INSERT, consumerGroup, topic, broker));
  }

  /** Forgets a broker until it appears in a route again. Returns false if it was not known. */
  public boolean retire(Handle handle, String consumerGroup, String topic, String broker) {
    return write(handle, DELETE, consumerGroup, topic, broker) > 0;
  }

  private static int write(
      Handle handle, String sql, String consumerGroup, String topic, String broker) {
    return handle
        .createUpdate(sql)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .bind("broker", broker)
        .execute();
  }
}
