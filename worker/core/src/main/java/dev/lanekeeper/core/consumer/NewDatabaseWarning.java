package dev.lanekeeper.core.consumer;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.telemetry.LogEvent;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Warns once if an embedded database without messages meets a queue that the consumer group does
 * not read from its start. The default database is relative to the working directory, so a worker
 * easily gets a new one by mistake. Thread-safe.
 */
public final class NewDatabaseWarning implements Consumer<QueueOffset> {

  private final Set<String> queues = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isLogged = new AtomicBoolean();
  private final String file;
  private final String topic;

  private NewDatabaseWarning(String file, String topic) {
    this.file = file;
    this.topic = topic;
  }

  /** Returns the observer for the offsets of a consumer that is about to receive. */
  public static Consumer<QueueOffset> of(SqlDatabase database, String consumerGroup, String topic) {
    if (!database.isEmbedded()
        || new GroupQueries(database.reading(), consumerGroup).hasTopic(topic)) {
      return _ -> {};
    }
    return new NewDatabaseWarning(database.embeddedFile().orElse("in memory"), topic);
  }

  @Override
  public void accept(QueueOffset next) {
    if (queues.add(next.queue()) && next.offset() > 0 && !isLogged.getAndSet(true)) {
      LogEvent.NEW_DATABASE
          .line()
          .addKeyValue("queue", next.queue())
          .log(
              "the embedded database {} has no earlier messages of topic {}, but the consumer group"
                  + " continues at offset {} of queue {}. If a worker has received before, it used another"
                  + " database: stop this one, and see worker/docs/databases.md#the-embedded-h2",
              file,
              topic,
              next.offset(),
              next.queue());
    }
  }
}
