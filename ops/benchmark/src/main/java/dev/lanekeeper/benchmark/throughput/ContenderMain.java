package dev.lanekeeper.benchmark.throughput;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.benchmark.consumer.OrderedListener;
import dev.lanekeeper.engine.Lanekeeper;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.common.message.MessageExt;

/** Runs a listener or the library on a HikariCP pool, as an application would. */
public final class ContenderMain {

  private ContenderMain() {}

  /** Takes the contender, the broker's address, the topic, the JDBC URL and the concurrency. */
  public static void main(String[] arguments) throws Exception {
    Contender contender = Contender.valueOf(arguments[0]);
    String topic = arguments[2];
    int concurrency = Integer.parseInt(arguments[4]);
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(arguments[3]);
    pool.setMaximumPoolSize(contender.isListener() ? concurrency : 2 * concurrency);
    if (contender.isListener()) {
      OrderedListener.start(
          arguments[1],
          topic,
          concurrency,
          message -> {
            TimeUnit.MILLISECONDS.sleep(contender == Contender.CALLING_LISTENER ? 200 : 0);
            apply(pool, message, contender == Contender.KNOWN_IDS);
          });
      return;
    }
    Lanekeeper.builder(pool)
        .broker(
            ClientConfiguration.newBuilder().setEndpoints(arguments[1]).enableSsl(false).build())
        .set("dedup-key", "key")
        .consumer(topic, topic, consumer -> consumer.handler(new InsertHandlers.Single()))
        .build()
        .start();
    Thread.currentThread().join();
  }

  private static void apply(DataSource pool, MessageExt message, boolean checksIds)
      throws SQLException {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      if (checksIds) {
        execute(connection, "insert into known (id) values (?)", message.getKeys());
      }
      execute(
          connection,
          InsertHandlers.INSERT + InsertHandlers.ROW,
          OrderedListener.groupOf(message),
          InsertHandlers.number(message.getBody()));
      connection.commit();
    }
  }

  private static void execute(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      statement.executeUpdate();
    }
  }
}
