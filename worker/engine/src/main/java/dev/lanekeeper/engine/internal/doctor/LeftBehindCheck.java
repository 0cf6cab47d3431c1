package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.engine.internal.store.LeftBehind;
import java.util.List;

/** Warns of the topic's messages that another consumer group has {@link LeftBehind}. */
record LeftBehindCheck(SqlDatabase database, CheckContext context) implements Check {
  @Override
  public String name() {
    return "left behind";
  }

  @Override
  public List<Finding> examine() {
    if (new Schema(database).pending() > 0) {
      return List.of();
    }
    TopicConsumer own = new TopicConsumer(context.consumerName(), context.topic());
    return database.reading().withHandle(handle -> LeftBehind.find(handle, own)).stream()
        .map(left -> warning(left.describe(), LeftBehind.CONSEQUENCE, LeftBehind.REMEDY))
        .toList();
  }
}
