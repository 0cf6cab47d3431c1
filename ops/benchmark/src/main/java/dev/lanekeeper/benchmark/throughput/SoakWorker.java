package dev.lanekeeper.benchmark.throughput;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.Lanekeeper;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;

/** A worker of the {@link Soak}: a batch handler in pull mode, a relay, and short retentions. */
public final class SoakWorker {
  private static final int MESSAGES_PER_FAILURE = 10_000;
  private static final int MESSAGES_PER_EVENT = 100;
  static final String RETENTION = "30s";

  private final String events;
  private final BatchHandler inserts = new InsertHandlers.Inserts();
  private final Lanekeeper keeper;

  private SoakWorker(String nameServer, String topic, String events, DataSource pool) {
    this.events = events;
    Lanekeeper.Builder builder =
        Lanekeeper.builder(pool)
            .set("mode", "pull")
            .set("name-server", nameServer)
            .set("dedup-key", "key")
            .set("max-attempts", 1)
            .set("redrive-after", "1s,5s,30s");
    Stream.of(
            "redelivery-horizon",
            "inbox-retention",
            "group-retention",
            "outbox-retention",
            "outbox-group-retention")
        .forEach(name -> builder.set(name, RETENTION));
    BatchHandler handler = this::handle;
    this.keeper =
        builder.relay().consumer(topic, topic, consumer -> consumer.handler(handler)).build();
  }

  /** Takes the NameServer, the topic, the topic of the outbox, a JDBC URL and the concurrency. */
  public static void main(String[] arguments) throws InterruptedException {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(arguments[3]);
    pool.setMaximumPoolSize(2 * Integer.parseInt(arguments[4]));
    new SoakWorker(arguments[0], arguments[1], arguments[2], pool).keeper.start();
    Thread.currentThread().join();
  }

  private void handle(List<Message> messages, Handle handle) throws Exception {
    for (Message message : messages) {
      int number = InsertHandlers.number(message.body());
      if (number % MESSAGES_PER_FAILURE == 0 && message.attempt() == 1) {
        throw new IllegalStateException("this message needs a redrive");
      }
      if (number % MESSAGES_PER_EVENT == 0) {
        keeper.outbox().send(handle, events, message.messageGroup(), "noted", "{}");
      }
    }
    inserts.handleBatch(messages, handle);
  }
}
