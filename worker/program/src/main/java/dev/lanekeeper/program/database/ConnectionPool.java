package dev.lanekeeper.program.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import dev.lanekeeper.common.jdbc.SqlFailures;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The program's own pool. If the server refuses a further connection, the pool counts as exhausted
 * instead of the database as unavailable, so that work continues on the open ones. Thread-safe.
 */
final class ConnectionPool extends HikariDataSource {
  private static final Logger log = LoggerFactory.getLogger(ConnectionPool.class);

  private static final String UNABLE_TO_CONNECT = "08001";

  private final int minimumIdle;
  private final Optional<ParallelLogins> logins;

  /** The callers that HikariCP does not count as waiting yet. */
  private final AtomicInteger arriving = new AtomicInteger();

  private final AtomicBoolean hasWarned = new AtomicBoolean();

  ConnectionPool(HikariConfig config) {
    super(config);
    this.minimumIdle = config.getMinimumIdle();
    this.logins =
        minimumIdle < getMaximumPoolSize() && getDataSource() instanceof SettingsDataSource server
            ? Optional.of(server.logins())
            : Optional.empty();
    logins.ifPresent(parallel -> parallel.serve(this::missingConnections));
  }

  private int missingConnections() {
    HikariPoolMXBean state = getHikariPoolMXBean();
    int demand = isClosed() ? 0 : state.getThreadsAwaitingConnection() + arriving.get();
    return Math.min(
        demand - state.getIdleConnections(), getMaximumPoolSize() - state.getTotalConnections());
  }

  private void announceCaller(ParallelLogins parallel) {
    arriving.incrementAndGet();
    try {
      parallel.anticipate();
    } finally {
      arriving.decrementAndGet();
    }
  }

  @Override
  public Connection getConnection() throws SQLException {
    logins.ifPresent(this::announceCaller);
    try {
      return super.getConnection();
    } catch (SQLTransientConnectionException timeout) {
      int open = getHikariPoolMXBean().getTotalConnections();
      if (open == 0 && SqlFailures.isExhaustedPool(timeout)) {
        // The server is silent, and the first login has not reached its own timeout yet.
        throw new SQLTransientConnectionException(timeout.getMessage(), UNABLE_TO_CONNECT);
      }
      if (open == 0
          || !(timeout.getCause() instanceof SQLException refusal && canContinue(open, refusal))) {
        throw timeout;
      }
      String reason = SqlFailures.reason(timeout).orElseThrow();
      if (!hasWarned.getAndSet(true)) {
        log.warn(
            "continuing with {} connections, because the database refuses more: {}", open, reason);
      }
      // Without a state and a cause, as SqlFailures.isExhaustedPool expects.
      throw new SQLTransientConnectionException(
          "all " + open + " connections are in use, and the database refuses more: " + reason);
    }
  }

  /**
   * Wrong credentials are an outage once a single connection is left. The heartbeats may keep that
   * one, so it would never be retired.
   */
  private static boolean canContinue(int open, SQLException refusal) {
    return open > 1 ? SqlFailures.isRefusedLogin(refusal) : SqlFailures.isConnectionLimit(refusal);
  }

  /** Closes idle connections, and opens new ones only on demand. */
  void drain() {
    setMinimumIdle(0);
    getHikariPoolMXBean().softEvictConnections();
    logins.ifPresent(ParallelLogins::discardSpares);
  }

  /** Ends the effect of {@link #drain}. */
  void refill() {
    setMinimumIdle(minimumIdle);
  }

  @Override
  public void close() {
    super.close();
    logins.ifPresent(ParallelLogins::discardSpares);
  }
}
