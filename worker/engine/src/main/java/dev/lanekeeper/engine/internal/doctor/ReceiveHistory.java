package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.schema.Schema;
import java.util.function.BooleanSupplier;

/**
 * Determines whether the database has any message that the consumer group received from the topic.
 */
public final class ReceiveHistory implements BooleanSupplier {
  private final SqlDatabase database;
  private final CheckContext context;

  public ReceiveHistory(SqlDatabase database, CheckContext context) {
    this.database = database;
    this.context = context;
  }

  @Override
  public boolean getAsBoolean() {
    return new Schema(database).pending() == 0 && hasMessageGroup();
  }

  private boolean hasMessageGroup() {
    return database
            .reading()
            .withHandle(
                handle ->
                    handle
                        .createQuery(
                            """
                            select count(*)
                            from (select 1
                                  from message_group
                                  where consumer_group = :consumer_group
                                    and topic = :topic
                                  limit 1) known
                            """)
                        .bind("consumer_group", context.consumerGroup())
                        .bind("topic", context.topic())
                        .mapTo(Integer.class)
                        .one())
        > 0;
  }
}
