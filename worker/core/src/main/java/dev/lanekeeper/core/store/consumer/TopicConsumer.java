package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.core.store.GroupKey;

/**
 * One topic of a consumer group. Immutable.
 *
 * @param name the name under which its rows are stored; see {@link ConsumerNames}
 */
public record TopicConsumer(String name, String topic) {
  /** Returns the key of one of the topic's message groups. */
  public GroupKey key(String messageGroup) {
    return new GroupKey(name, topic, messageGroup);
  }
}
