package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection for signs of life, such as heartbeats, which must not wait for a busy pool. It is
 * opened beside the pool if possible. Otherwise it is borrowed once, and kept. Threads take turns,
 * so it is only for quick statements outside transactions. H2 serves one process, and gets none.
 * Thread-safe.
 */
public final class ReservedConnection implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReservedConnection.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Lets the connection follow its pool to another server or password. */
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private final ReentrantLock turn = new ReentrantLock(true);
  private final DataSource dataSource;
  private final Optional<SessionSetup> setup;
  private final boolean bypassesPool;
  private final Jdbi jdbi;
  private final LongSupplier nanoTime;
  private @Nullable Connection current;
  private long openedAt;
  private boolean isReplacing;
  private boolean hasFailed;
  private boolean isForOneTurn;
  private volatile boolean isKept = true;

  ReservedConnection(SqlDatabase database, DataSource dataSource, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.dataSource = dataSource;
    // Behind PgBouncer, a session of PostgreSQL could only be set up for one statement.
    this.setup =
        Optional.of(database.product())
            .filter(DatabaseProduct.MARIADB::equals)
            .map(product -> SessionSetup.of(product, database.sessionSettings()));
    this.bypassesPool = !database.isEmbedded() && canBypass(dataSource);
    Turns turns = new Turns();
    this.jdbi =
        database.isEmbedded() ? database.jdbi() : database.createJdbi(turns).setSqlLogger(turns);
  }

  /** A wrapper around the pool may select another database or schema. */
  private static boolean canBypass(DataSource dataSource) {
    try (Connection beside = PoolBypass.open(dataSource);
        Connection pooled = dataSource.getConnection()) {
      return location(beside).equals(location(pooled));
    } catch (SQLException | RuntimeException failure) {
      log.info(
          "heartbeats keep one connection of the pool, because none can be opened beside it: {}",
          SqlFailures.firstLine(failure.getMessage()));
      return false;
    }
  }

  private static String location(Connection connection) throws SQLException {
    return connection.getCatalog() + "." + connection.getSchema();
  }

  public Jdbi jdbi() {
    return jdbi;
  }

  /** Sets whether the connection stays open between its uses. */
  public void setKept(boolean kept) {
    isKept = kept;
    if (turn.tryLock()) {
      endTurn();
    }
  }

  /** Closes the connection, now or after its current statement. */
  @Override
  public void close() {
    setKept(false);
  }

  private Connection connection() throws SQLException {
    if (current == null) {
      try {
        current = open();
      } catch (SQLException refusal) {
        throw SqlFailures.noConnection(refusal);
      }
      openedAt = nanoTime.getAsLong();
    } else if (bypassesPool
        && !isReplacing
        && nanoTime.getAsLong() - openedAt > MAX_AGE.toNanos()) {
      isReplacing = true;
      Thread.ofPlatform().daemon().name("lanekeeper-reconnect").start(this::replace);
    }
    return current;
  }

  /**
   * If the server refuses the login, borrows from the pool for one turn. Handlers may need all of
   * it.
   */
  private Connection open() throws SQLException {
    if (bypassesPool) {
      try {
        return prepare(PoolBypass.open(dataSource));
      } catch (SQLException failure) {
        if (!SqlFailures.isRefusedLogin(failure)) {
          throw failure;
        }
      }
    }
    Connection borrowed = prepare(dataSource.getConnection());
    isForOneTurn = bypassesPool;
    return borrowed;
  }

  private Connection prepare(Connection connection) throws SQLException {
    return BorrowedConnections.prepare(connection, setup, TIMEOUT);
  }

  /**
   * Replaces the connection once another has answered. That needs no turn, because a pooler without
   * a free server connection accepts the login, and then lets the first statement wait.
   */
  private void replace() {
    Optional<Connection> replacement = openAndTest();
    turn.lock();
    try {
      isReplacing = false;
      openedAt = nanoTime.getAsLong();
      if (replacement.isPresent()) {
        discard();
        current = replacement.get();
      }
    } finally {
      endTurn();
    }
  }

  private Optional<Connection> openAndTest() {
    try {
      Connection opened = prepare(PoolBypass.open(dataSource));
      if (opened.isValid((int) TIMEOUT.toSeconds())) {
        return Optional.of(opened);
      }
      opened.close();
    } catch (SQLException | RuntimeException refusal) {
      log.debug("cannot replace the reserved connection", refusal);
    }
    return Optional.empty();
  }

  private void endTurn() {
    try {
      if (hasFailed || isForOneTurn || !isKept) {
        discard();
      }
    } finally {
      turn.unlock();
    }
  }

  private void discard() {
    try {
      if (current != null) {
        current.close();
      }
    } catch (SQLException failure) {
      log.debug("the reserved connection did not close cleanly", failure);
    }
    current = null;
    hasFailed = false;
    isForOneTurn = false;
  }

  /** Lends the connection to one handle at a time. */
  private final class Turns implements ConnectionFactory, SqlLogger {
    @Override
    @SuppressWarnings("LockNotBeforeTry") // The turn lasts until the handle is closed.
    public Connection openConnection() throws SQLException {
      try {
        if (!turn.tryLock(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
          throw new SQLTransientConnectionException("the database does not answer", "08001");
        }
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw SqlFailures.noConnection(stopped);
      }
      try {
        if (current != null && current.isClosed()) {
          discard();
        }
        return connection();
      } catch (Throwable failure) {
        turn.unlock();
        throw failure;
      }
    }

    @Override
    public void closeConnection(Connection connection) {
      endTurn();
    }

    /** A server that has become a replica keeps its connections, but refuses their writes. */
    @Override
    public void logException(StatementContext context, SQLException failure) {
      hasFailed = true;
    }
  }
}
