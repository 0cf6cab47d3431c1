package dev.lanekeeper.benchmark.throughput;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.benchmark.consumer.OrderedListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * Runs the classic ordered listener on a HikariCP pool, as an application would. A byte on standard
 * input pauses or resumes its handler, and the listener keeps its queue locks meanwhile.
 */
public final class ListenerMain {
  static final char PAUSE = 'p';
  static final char RESUME = 'r';

  private static volatile CountDownLatch resumed = new CountDownLatch(0);

  private ListenerMain() {}

  /** Takes the contender, NameServer, topic, consumer group, JDBC URL and concurrency. */
  public static void main(String[] arguments) throws Exception {
    boolean checksIds = Contender.valueOf(arguments[0]) == Contender.KNOWN_IDS;
    int concurrency = Integer.parseInt(arguments[5]);
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(arguments[4]);
    pool.setMaximumPoolSize(concurrency);
    OrderedListener.start(
        arguments[1],
        arguments[2],
        arguments[3],
        concurrency,
        message -> {
          resumed.await();
          apply(pool, message, checksIds);
        });
    for (int command; (command = System.in.read()) >= 0; ) {
      resumed.countDown();
      resumed = new CountDownLatch(command == PAUSE ? 1 : 0);
    }
    System.exit(0);
  }

  private static void apply(DataSource pool, MessageExt message, boolean checksIds)
      throws SQLException, InterruptedException {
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
      Work.delay();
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
