package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A real PostgreSQL database whose {@code current_timestamp} the test moves forward, and which it
 * can stop or make read-only. Its pools never wait, because a real one would do so in real time.
 * Thread-safe.
 */
final class ShiftedDatabase implements AutoCloseable {
  /**
   * Like {@code current_timestamp}, the time stays the same within a transaction, because workers
   * recognize their transaction by it.
   */
  private static final String CREATE_CLOCK =
      """
      create sequence shift minvalue 0 start 0;
      create function shifted_now() returns timestamptz stable language sql as
        $$ select current_timestamp + interval '1 second' * cast(
                    coalesce(nullif(current_setting('simulation.shift', true), ''),
                             set_config('simulation.shift', cast(last_value as text), true)) as bigint)
             from shift $$
      """;

  private static final String CHANGE_DEFAULTS =
      """
      select format('alter table %I alter %I set default shifted_now()', table_name, column_name)
      from information_schema.columns
      where table_schema = 'public' and column_default ilike 'current_timestamp%'
      """;

  /** The test's own connection, which no fault affects. */
  final Handle direct;

  private final String url;
  private final ClosedPort nowhere = new ClosedPort();
  private final List<Pool> pools = new CopyOnWriteArrayList<>();
  private boolean isDown;

  ShiftedDatabase(Path folder) throws IOException {
    url = TestDatabases.newMigratedUrl(DatabaseProduct.POSTGRESQL, folder);
    direct = Jdbi.open(url);
    direct.execute(CREATE_CLOCK);
    direct.select(CHANGE_DEFAULTS).mapTo(String.class).list().forEach(direct::execute);
  }

  /** Sets how far the database's time is ahead of the real one. */
  void shiftBy(Duration time) {
    direct.execute("select setval('shift', ?)", time.toSeconds());
  }

  synchronized boolean isDown() {
    return isDown;
  }

  synchronized void setDown(boolean down) {
    isDown = down;
    disconnect();
  }

  synchronized void setReadOnly(boolean readOnly) {
    direct.execute(
        "alter database "
            + query("select current_database()").get(0)
            + " set default_transaction_read_only = "
            + readOnly);
    disconnect();
  }

  List<String> query(String sql) {
    return direct.select(sql).mapTo(String.class).list();
  }

  /** Returns the number of sessions that wait for a lock. */
  int lockWaiters() {
    return query(
            "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
        .size();
  }

  Pool pool() {
    Pool pool = new Pool();
    pools.add(pool);
    return pool;
  }

  /** The connections of one worker. */
  final class Pool extends PGSimpleDataSource {
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
    private boolean isCutOff;

    /** Sets whether the database is down for this worker alone. */
    void setCutOff(boolean cutOff) {
      synchronized (ShiftedDatabase.this) {
        isCutOff = cutOff;
        abort();
      }
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = idle.poll();
      return lend(connection == null || connection.isClosed() ? connect() : connection);
    }

    /** Holds the lock, so that no connection of the earlier state survives a change. */
    private Connection connect() throws SQLException {
      synchronized (ShiftedDatabase.this) {
        Connection connection =
            DriverManager.getConnection(
                isDown || isCutOff ? "jdbc:postgresql://" + nowhere.address() + "/down" : url);
        open.add(connection);
        return connection;
      }
    }

    private Connection lend(Connection physical) {
      AtomicBoolean isReturned = new AtomicBoolean();
      return Proxies.proxy(
          Connection.class,
          (_, method, arguments) -> {
            if (method.getName().equals("close")) {
              if (!isReturned.getAndSet(true) && !physical.isClosed()) {
                idle.push(physical);
              }
              return null;
            }
            if (method.getName().equals("prepareStatement")) {
              arguments[0] = ((String) arguments[0]).replace("current_timestamp", "shifted_now()");
            }
            return Proxies.call(physical, method, arguments);
          });
    }

    private void abort() {
      idle.clear();
      for (Connection connection : List.copyOf(open)) {
        open.remove(connection);
        try {
          connection.abort(Runnable::run);
        } catch (SQLException failure) {
          throw new IllegalStateException(failure);
        }
      }
    }
  }

  private void disconnect() {
    pools.forEach(Pool::abort);
  }

  @Override
  public void close() throws IOException {
    disconnect();
    direct.close();
    nowhere.close();
  }
}
