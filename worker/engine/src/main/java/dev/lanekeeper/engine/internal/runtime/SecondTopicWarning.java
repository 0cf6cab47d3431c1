package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.store.GroupQueries;
import dev.lanekeeper.engine.internal.telemetry.LogEvent;

/**
 * Logs a warning if a consumer group starts on a topic after it has processed another one. This is
 * expected if the events have moved to a new topic. Two topics that are consumed at the same time
 * need different CloudEvents sources, because the inbox identifies a message by source and id,
 * regardless of its topic.
 */
final class SecondTopicWarning {
  private SecondTopicWarning() {}

  static void log(SqlDatabase database, String consumerGroup, String topic) {
    new GroupQueries(database.reading(), consumerGroup)
        .otherTopic(topic)
        .ifPresent(
            other ->
                LogEvent.SECOND_TOPIC
                    .line()
                    .addKeyValue("consumer_group", consumerGroup)
                    .addKeyValue("topic", topic)
                    .log(
                        "consumer group {} has processed topic {} before, and receives from {} now."
                            + " Events with the same source and id count as duplicates across both."
                            + " Use a consumer group for each topic unless the events moved",
                        consumerGroup,
                        other,
                        topic));
  }
}
