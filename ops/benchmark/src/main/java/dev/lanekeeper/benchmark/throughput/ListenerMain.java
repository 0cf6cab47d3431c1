package dev.lanekeeper.benchmark.throughput;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.benchmark.consumer.FifoListener;
import dev.lanekeeper.benchmark.consumer.OrderedListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * Runs the ordered listener of either client on a HikariCP pool, as an application would. A byte on
 * standard input pauses or resumes its handler, and the listener keeps its queue locks meanwhile.
 */
public final class ListenerMain {
  static final char PAUSE = 'p';
  static final char RESUME = 'r';

  private static final String CONSTRAINT_VIOLATION = "23";

  private static volatile CountDownLatch resumed = new CountDownLatch(0);

  private record Event(String key, String group, int number) {
    static Event of(MessageExt message) {
      return new Event(
          message.getKeys(),
          OrderedListener.groupOf(message),
          InsertHandlers.number(message.getBody()));
    }

    static Event of(MessageView message) {
      byte[] start = new byte[Backlog.NUMBER_LENGTH];
      message.getBody().get(start);
      return new Event(
          String.join(" ", message.getKeys()),
          message.getMessageGroup().orElse(""),
          InsertHandlers.number(start));
    }
  }

  private ListenerMain() {}

  /** Takes the contender, its server, topic, consumer group, JDBC URL and concurrency. */
  public static void main(String[] arguments) throws Exception {
    Contender contender = Contender.valueOf(arguments[0]);
    boolean checksIds = contender == Contender.KNOWN_IDS || contender == Contender.FIFO_KNOWN_IDS;
    int concurrency = Integer.parseInt(arguments[5]);
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(arguments[4]);
    pool.setMaximumPoolSize(concurrency);
    if (contender.usesProxy()) {
      FifoListener.start(
          arguments[1],
          arguments[2],
          arguments[3],
          concurrency,
          message -> apply(pool, Event.of(message), checksIds));
    } else {
      OrderedListener.start(
          arguments[1],
          arguments[2],
          arguments[3],
          concurrency,
          message -> apply(pool, Event.of(message), checksIds));
    }
    for (int command; (command = System.in.read()) >= 0; ) {
      resumed.countDown();
      resumed = new CountDownLatch(command == PAUSE ? 1 : 0);
    }
    System.exit(0);
  }

  private static void apply(DataSource pool, Event event, boolean checksIds)
      throws SQLException, InterruptedException {
    resumed.await();
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      if (checksIds && !recordId(connection, event.key())) {
        connection.rollback();
        return;
      }
      execute(
          connection, InsertHandlers.INSERT + InsertHandlers.ROW, event.group(), event.number());
      Work.delay();
      connection.commit();
    }
  }

  /** Returns false for a duplicate. */
  private static boolean recordId(Connection connection, String id) throws SQLException {
    try {
      execute(connection, "insert into known (id) values (?)", id);
      return true;
    } catch (SQLException failure) {
      if (String.valueOf(failure.getSQLState()).startsWith(CONSTRAINT_VIOLATION)) {
        return false;
      }
      throw failure;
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
