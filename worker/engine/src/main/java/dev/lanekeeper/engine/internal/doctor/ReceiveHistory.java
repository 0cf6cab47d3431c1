package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.group.GroupQueries;
import java.util.function.BooleanSupplier;

/**
 * Determines whether the database has any message that the consumer group received from the topic.
 */
public record ReceiveHistory(SqlDatabase database, CheckContext context)
    implements BooleanSupplier {

  @Override
  public boolean getAsBoolean() {
    return new Schema(database).pending() == 0
        && new GroupQueries(database.reading(), context.consumerName()).hasTopic(context.topic());
  }
}
