package dev.lanekeeper.core.store;

import dev.lanekeeper.api.Message;

/** Identifies a message group by consumer group, topic and name. Immutable. */
public record GroupKey(String consumerGroup, String topic, String name) {

  public static GroupKey of(Message message) {
    return new GroupKey(message.consumerGroup(), message.topic(), message.messageGroup());
  }

  @Override
  public String toString() {
    return "group " + name + " of topic " + topic;
  }
}
