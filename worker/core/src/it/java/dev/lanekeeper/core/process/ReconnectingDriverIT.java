package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.failure.LostConnectionException;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestDelivery;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With a failover URL, MariaDB's driver replaces a lost session of an application's pool. */
class ReconnectingDriverIT {

  private static final String SESSION =
      "select concat(@@session.time_zone, ' ', @@session.innodb_lock_wait_timeout)";

  private final String databaseAndLogin;
  private final List<String> sessions = new CopyOnWriteArrayList<>();
  @AutoClose private final FaultProxy first;
  @AutoClose private final FaultProxy second;

  ReconnectingDriverIT(@TempDir Path folder) {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.MARIADB, folder);
    URI server = URI.create(url.substring("jdbc:".length()));
    databaseAndLogin = server.getPath() + "?" + requireNonNull(server.getRawQuery());
    first = FaultProxy.forwardingTo(server.getAuthority());
    second = FaultProxy.forwardingTo(server.getAuthority());
  }

  @ParameterizedTest
  @ValueSource(strings = {"sequential", "loadbalance", "replication"})
  void failoverDuringATransactionIsALostConnectionAndTheRetryHasAllSettings(String mode) {
    try (ProcessingFixture fixture = fixture(mode)) {
      processWithFailover(fixture);

      assertThat(fixture.causes()).first().isInstanceOf(LostConnectionException.class);
      assertThat(sessions).containsExactly("+08:00 7", "+08:00 7");
    }
  }

  @Test
  void failoverOnAnApplicationsPoolUsesNoAttemptAndTheRetryHasTheTimeouts() {
    try (ProcessingFixture fixture = fixture("sequential")) {
      fixture.borrowFrom(ApplicationPool.Kind.HIKARI);

      processWithFailover(fixture);

      assertThat(sessions).hasSize(2).allMatch(session -> session.endsWith(" 7"));
    }
  }

  @Test
  void messageThatAlwaysLosesItsSessionOnAnApplicationsPoolIsParked() {
    try (ProcessingFixture fixture = fixture("sequential")) {
      fixture.borrowFrom(ApplicationPool.Kind.HIKARI);
      fixture.handlerDoes((message, handle) -> {
        if (message.messageGroup().equals("A")) {
          cutOnly(handle);
        }
        return Optional.of(session(handle));
      });
      TestDelivery delivery = TestDelivery.first();

      for (int i = 1;
          fixture.process(unsequenced("A", "1"), delivery) instanceof Outcome.TryAgain;
          i++) {
        assertThat(i).isLessThan(TimeoutStreak.THRESHOLD_WITHOUT_PROGRESS);
        fixture.process(unsequenced("B", "event-" + i));
      }

      assertThat(fixture.query("select why from held_message")).containsExactly("attempts");
      assertThat(fixture.causes()).noneMatch(new FailureClassifier()::isOutage);
    }
  }

  /** After an abort alone, the driver would open a new session for the next statement. */
  @Test
  void abortedConnectionStaysClosed() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url("sequential"))) {
      Wrappers.discard(connection);

      assertThat(connection.isClosed()).isTrue();
      assertThatThrownBy(() -> connection.createStatement().execute("select 1"))
          .isInstanceOf(SQLException.class);
    }
  }

  private void processWithFailover(ProcessingFixture fixture) {
    fixture.handlerDoes((_, handle) -> {
      sessions.add(session(handle));
      if (sessions.size() == 1) {
        cutOnly(handle);
      }
      return Optional.of(session(handle));
    });

    assertThat(fixture.processWithRetries(unsequenced("A", "1")))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.failures()).containsOnly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  /** Ends the session of a handle, and leaves the other sessions to the test's queries. */
  private void cutOnly(Handle handle) {
    long id = handle.select("select connection_id()").mapTo(Long.class).one();
    try (Handle administrator =
        Jdbi.open("jdbc:mariadb://" + second.endpoints() + databaseAndLogin)) {
      administrator.execute("kill " + id);
    }
  }

  private String url(String mode) {
    return "jdbc:mariadb:%s://%s,%s%s"
        .formatted(mode, first.endpoints(), second.endpoints(), databaseAndLogin);
  }

  private ProcessingFixture fixture(String mode) {
    return new ProcessingFixture(
        DatabaseProduct.MARIADB,
        TestDatabases.withOptions(url(mode), "--session-time-zone=+08:00", "--lock-timeout=7s"));
  }

  private static String session(Handle handle) {
    return handle.select(SESSION).mapTo(String.class).one();
  }
}
