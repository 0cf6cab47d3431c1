package dev.lanekeeper.worker.runtime;

import dev.lanekeeper.program.jdbc.SqlDatabase;
import dev.lanekeeper.worker.observe.LogEvent;
import dev.lanekeeper.worker.operate.KnownGroups;

/**
 * Warns where a consumer group begins with another topic. That is right after a move; two topics at
 * once need different CloudEvents sources, since the inbox knows a message by source and id.
 */
final class SecondTopicWarning {
  private SecondTopicWarning() {}

  static void log(SqlDatabase database, String consumerGroup, String topic) {
    new KnownGroups(database.reading())
        .otherTopic(consumerGroup, topic)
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
