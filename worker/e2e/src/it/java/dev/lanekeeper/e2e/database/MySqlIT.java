package dev.lanekeeper.e2e.database;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RealErrors;
import dev.lanekeeper.testing.StepsJar;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;

/**
 * Tests the areas in which MySQL differs from MariaDB. The full conformance suite runs on MariaDB,
 * or on MySQL with {@code -Dtest.database=mysql}.
 */
class MySqlIT {
  @Test
  void guaranteesHoldOnMySqlWithTheMariaDbAndMySqlDrivers() throws Exception {
    MySqlServer server = MySqlServer.shared();
    for (String driver : List.of("mysql", "mariadb")) {
      guaranteesHold(server.url(driver, "through_" + driver) + "&createDatabaseIfNotExist=true");
      Jdbi.create(server.url(driver, ""))
          .useHandle(handle -> handle.execute("create database errors_" + driver));
      RealErrors.verify(
          DatabaseProduct.MARIADB, server.url(driver, "errors_" + driver) + "&socketTimeout=60000");
    }
  }

  private static void guaranteesHold(String url) {
    try (ProcessingFixture fixture = new ProcessingFixture(DatabaseProduct.MARIADB, url)) {
      new Schema(fixture.database()).requireCurrent();
      assertThat(new Schema(fixture.database()).missing()).isEmpty();
      idsAreComparedByteForByte(fixture);
      messagesAreAppliedInOrder(fixture);
      failedStatementRollsBack(fixture);
      caughtCheckViolationIsLegal(fixture);
      procedureThatCommitsParksItsGroup(fixture);
      timesKeepTheirInstant(fixture);
      defaultSettingsPassTheChecks(fixture);
    }
    // With GTIDs, MySQL refuses to log a change of a MyISAM table in a transaction of InnoDB.
    try (ProcessingFixture unlogged =
        new ProcessingFixture(DatabaseProduct.MARIADB, url + "&sessionVariables=sql_log_bin=0")) {
      incompleteRollbackParksItsGroup(unlogged);
    }
  }

  private static void idsAreComparedByteForByte(ProcessingFixture fixture) {
    for (String id : List.of("a", "A", "\u00e9", "e\u0301", "a ", "\ud83d\ude00", "\ud83d\ude01")) {
      assertThat(fixture.process(unsequenced("ids", id))).isInstanceOf(Outcome.Applied.class);
      assertThat(fixture.process(unsequenced("ids", id))).isInstanceOf(Outcome.Duplicate.class);
    }
  }

  private static void messagesAreAppliedInOrder(ProcessingFixture fixture) {
    fixture.process(sequenced("A", 1));
    assertThat(fixture.process(sequenced("A", 3))).isInstanceOf(Outcome.Held.class);
    fixture.handlerFails();
    assertThat(fixture.processWithRetries(sequenced("A", 2))).isInstanceOf(Outcome.Parked.class);
    fixture.handlerSucceeds();
    fixture.redrive("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
  }

  private static void failedStatementRollsBack(ProcessingFixture fixture) {
    fixture.handlerDoes((_, handle) -> {
      handle.execute("insert into effect_log (message_group) values ('lost')");
      assertThatThrownBy(() -> handle.execute("insert into no_such_table values (1)")).isNotNull();
      return Optional.empty();
    });
    assertThat(fixture.processWithRetries(sequenced("B", 1))).isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.effects("lost")).isEmpty();
  }

  private static void procedureThatCommitsParksItsGroup(ProcessingFixture fixture) {
    StepsJar.createTables(DatabaseProduct.MARIADB, fixture.database().jdbi());
    fixture.handlerDoes((_, handle) -> {
      handle.execute("call commits()");
      return Optional.empty();
    });
    assertThat(fixture.process(sequenced("C", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.PARTLY_APPLIED));
  }

  private static void incompleteRollbackParksItsGroup(ProcessingFixture fixture) {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("create table credit (amount int) engine = MyISAM"));
    fixture.handlerDoes((_, handle) -> {
      handle.execute("insert into credit values (10)");
      throw new IllegalStateException("the second half failed");
    });
    assertThat(fixture.processWithRetries(sequenced("credited", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.PARTLY_APPLIED));
    assertThat(fixture.query("select amount from credit")).containsExactly("10");
  }

  private static void caughtCheckViolationIsLegal(ProcessingFixture fixture) {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("create table stock (n int check (n >= 0))"));
    fixture.handlerDoes((_, handle) -> {
      assertThatThrownBy(() -> handle.execute("insert into stock values (-1)"))
          .hasMessageContaining("violated");
      return Optional.empty();
    });
    fixture.process(sequenced("D", 1));
    assertThat(fixture.effects("D")).containsExactly("1");
  }

  private static void timesKeepTheirInstant(ProcessingFixture fixture) {
    OffsetDateTime time = OffsetDateTime.parse("2026-01-01T12:00:00.123456+02:00");
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> {
          handle.execute("create temporary table moment (at datetime(6))");
          handle.execute("insert into moment values (?), (?)", time, time.toZonedDateTime());
          assertThat(handle.createQuery("select at from moment").mapTo(Instant.class).list())
              .containsOnly(time.toInstant());
        });
  }

  /** The binary log is on and safe by default. */
  private static void defaultSettingsPassTheChecks(ProcessingFixture fixture) {
    Dialect dialect = Dialect.of(DatabaseProduct.MARIADB);
    fixture
        .database()
        .reading()
        .useHandle(handle -> {
          assertThat(dialect.sessionProblems(handle)).isEmpty();
          assertThat(dialect.durabilityProblems(handle)).isEmpty();
          assertThat(dialect.connectionProblems(handle, 10)).isEmpty();
          assertThat(dialect.inboxBytes(handle)).isPresent();
        });
  }
}
