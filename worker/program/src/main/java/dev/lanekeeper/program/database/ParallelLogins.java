package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the connections that a pool lacks side by side, if logins are slow. HikariCP asks for one
 * connection at a time, so a burst after a quiet time would otherwise wait for many logins in a
 * row. After a failed login, only one runs at a time. Thread-safe.
 */
final class ParallelLogins {
  private static final Logger log = LoggerFactory.getLogger(ParallelLogins.class);

  /** HikariCP pauses for 30 ms after each new connection, so quicker logins would gain little. */
  private static final Duration SLOW_LOGIN = Duration.ofMillis(100);

  /** Opens one connection. */
  interface Login {
    Connection open() throws SQLException;
  }

  private final Login login;
  private final Duration spareTimeout;
  private final LongSupplier nanoTime;
  private final Queue<CompletableFuture<Optional<Connection>>> spares =
      new ConcurrentLinkedQueue<>();
  private final AtomicBoolean wasLastLoginSlow = new AtomicBoolean();

  /**
   * @param spareTimeout after this time, a connection is closed if the pool has not asked for it
   */
  ParallelLogins(Login login, Duration spareTimeout, LongSupplier nanoTime) {
    this.login = login;
    this.spareTimeout = spareTimeout;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns a new connection, and may begin to open those of the next calls.
   *
   * @param missing how many connections the pool needs now, including this one
   */
  Connection next(int missing) throws SQLException {
    for (var spare = spares.poll(); spare != null; spare = spares.poll()) {
      Optional<Connection> connection = spare.join();
      if (connection.isPresent()) {
        // HikariCP does not test a connection that it takes to be new.
        if (connection.get().isValid((int) SettingsDataSource.LOGIN_TIMEOUT.toSeconds())) {
          return connection.get();
        }
        connection.get().close();
      }
    }
    if (wasLastLoginSlow.getAndSet(false)) {
      for (int i = 1; i < missing; i++) {
        startSpare();
      }
    }
    long start = nanoTime.getAsLong();
    Connection connection = login.open();
    wasLastLoginSlow.set(nanoTime.getAsLong() - start > SLOW_LOGIN.toNanos());
    return connection;
  }

  private void startSpare() {
    CompletableFuture<Optional<Connection>> spare = new CompletableFuture<>();
    Thread thread = new Thread(() -> offer(spare), "lanekeeper-login");
    thread.setDaemon(true);
    thread.start();
    spares.add(spare); // Only now, because a thread that cannot start would never complete it.
  }

  @SuppressWarnings("CollectionUndefinedEquality") // The queue is searched for this very future.
  private void offer(CompletableFuture<Optional<Connection>> spare) {
    try {
      Connection connection = login.open();
      spare.complete(Optional.of(connection));
      TimeUnit.NANOSECONDS.sleep(spareTimeout.toNanos());
      if (spares.remove(spare)) {
        connection.close();
      }
    } catch (SQLException | RuntimeException failure) {
      log.debug("a spare connection has failed; the pool reports its own failures", failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      spare.complete(Optional.empty());
    }
  }
}
