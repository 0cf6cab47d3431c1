package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the connections that a pool lacks side by side, if logins are slow. HikariCP asks for one
 * connection at a time, so a burst after a quiet time would otherwise wait for many logins in a
 * row. After a failed login, only one runs at a time, until one succeeds. Thread-safe.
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
  private volatile IntSupplier missingConnections = () -> 0;
  private volatile boolean wasLastLoginSlow;

  /**
   * @param spareTimeout after this time, a connection is closed if the pool has not asked for it
   */
  ParallelLogins(Login login, Duration spareTimeout, LongSupplier nanoTime) {
    this.login = login;
    this.spareTimeout = spareTimeout;
    this.nanoTime = nanoTime;
  }

  /** Sets the source of how many connections the pool needs now. Until then, no spare is opened. */
  void serve(IntSupplier missingConnections) {
    this.missingConnections = missingConnections;
  }

  /** Begins the logins for which the pool will ask after its next one, if the last one was slow. */
  void anticipate() {
    if (wasLastLoginSlow) {
      synchronized (this) {
        int missing = missingConnections.getAsInt();
        for (int i = spares.size() + 1; i < missing; i++) {
          startSpare();
        }
      }
    }
  }

  /** Returns a spare connection, or else opens one. */
  Connection next() throws SQLException {
    var spare = spares.poll();
    anticipate();
    for (; spare != null; spare = spares.poll()) {
      Optional<Connection> connection = spare.join();
      if (connection.isPresent()) {
        // HikariCP does not test a connection that it takes to be new.
        if (connection.get().isValid((int) SettingsDataSource.LOGIN_TIMEOUT.toSeconds())) {
          return connection.get();
        }
        close(connection.get());
      }
    }
    return logIn();
  }

  /** Closes each spare connection as soon as its login has ended. */
  void discardSpares() {
    spares.forEach(this::discard);
  }

  private Connection logIn() throws SQLException {
    long start = nanoTime.getAsLong();
    try {
      Connection connection = login.open();
      wasLastLoginSlow = nanoTime.getAsLong() - start > SLOW_LOGIN.toNanos();
      return connection;
    } catch (SQLException | RuntimeException failure) {
      wasLastLoginSlow = false;
      throw failure;
    }
  }

  private void startSpare() {
    CompletableFuture<Optional<Connection>> spare = new CompletableFuture<>();
    Thread.ofPlatform().daemon().name("lanekeeper-login").start(() -> offer(spare));
    spares.add(spare); // Only now, because a thread that cannot start would never complete it.
  }

  private void offer(CompletableFuture<Optional<Connection>> spare) {
    try {
      spare.complete(Optional.of(logIn()));
      TimeUnit.NANOSECONDS.sleep(spareTimeout.toNanos());
      discard(spare);
    } catch (SQLException | RuntimeException failure) {
      log.debug("a spare connection has failed; the pool reports its own failures", failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      spare.complete(Optional.empty());
    }
  }

  @SuppressWarnings("CollectionUndefinedEquality") // The queue is searched for this very future.
  private void discard(CompletableFuture<Optional<Connection>> spare) {
    if (spares.remove(spare)) {
      var _ = spare.thenAccept(opened -> opened.ifPresent(ParallelLogins::close));
    }
  }

  private static void close(Connection spare) {
    try {
      spare.close();
    } catch (SQLException failure) {
      log.debug("a spare connection could not be closed", failure);
    }
  }
}
