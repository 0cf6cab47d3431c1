package dev.lanekeeper.benchmark.throughput;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.benchmark.consumer.FifoListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * The peer of the worker in the main job: a FIFO listener that inserts each record as one row. It
 * calculates no balance, so it does less than the ledger handler.
 */
public final class LedgerListener {
  private static final int THREADS = 16;

  private LedgerListener() {}

  /** Takes the endpoints, the name of topic and consumer group, and the JDBC URL. */
  public static void main(String[] arguments) throws Exception {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(arguments[2]);
    pool.setMaximumPoolSize(THREADS);
    Jdbi.create(pool)
        .useHandle(
            handle -> handle.execute("create table booked (order_id varchar(99), body text)"));
    FifoListener.start(
        arguments[0], arguments[1], arguments[1], THREADS, message -> insert(pool, message));
    System.in.read(); // Ends with the benchmark.
    System.exit(0);
  }

  private static void insert(DataSource pool, MessageView message) throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("insert into booked values (?, ?)")) {
      insert.setString(1, message.getMessageGroup().orElseThrow());
      insert.setString(2, UTF_8.decode(message.getBody()).toString());
      insert.executeUpdate();
    }
  }

  /** Throws if the listener has stored fewer records. It may have repeated some. */
  public static void verify(String url, int records) {
    try (Handle handle = Jdbi.open(url)) {
      if (handle.select("select count(*) from booked").mapTo(Long.class).one() < records) {
        throw new IllegalStateException("the listener has not stored all records");
      }
    }
  }
}
