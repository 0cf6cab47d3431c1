package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.SessionSharing;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the doctor's checks of session settings, schema version and pool size. */
class DatabaseChecksIT {

  @ParameterizedTest
  @EachDatabase
  void sessionWithTheWorkersSettingsPasses(DatabaseProduct product) {
    try (Database database = oneConnection(TestDatabases.newUrl(product))) {
      assertThat(new SessionCheck(database).examine())
          .singleElement()
          .extracting(Finding::severity)
          .isEqualTo(Severity.OK);
    }
  }

  /** Simulates a pooler that lends the session to other clients, or a later SET statement. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "set session characteristics as transaction isolation level repeatable read"
            + " | not read committed | --db-sessions shared",
        "set session characteristics as transaction isolation level serializable"
            + " | not read committed | --db-sessions shared",
        "set session characteristics as transaction read only"
            + " | the database is read-only | targetServerType=primary",
        "set lock_timeout = 0 | lock_timeout is lost | --db-sessions shared",
        "set statement_timeout = 0 | statement_timeout is lost | --db-sessions shared",
        "set idle_in_transaction_session_timeout = 0"
            + " | idle_in_transaction_session_timeout is lost | --db-sessions shared"
      })
  void sessionThatLostItsSettingsIsAnError(String change, String problem, String fix) {
    try (Database database = oneConnection(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL))) {
      database.jdbi().useHandle(handle -> handle.execute(change));
      assertThat(new SessionCheck(database).examine())
          .singleElement()
          .satisfies(found -> {
            // A failover can pass, so it is no error of the settings.
            assertThat(found.severity())
                .isEqualTo(problem.contains("read-only") ? Severity.UNREACHABLE : Severity.ERROR);
            assertThat(found.what()).contains(problem);
            assertThat(found.remedy()).contains(fix);
          });
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "set session transaction isolation level repeatable read | not read committed",
        "set session binlog_format = 'STATEMENT' | the binary log has statements"
      })
  void unsafeMariaDbSessionIsAnError(String change, String problem) {
    try (Database database = oneConnection(TestDatabases.newUrl(DatabaseProduct.MARIADB))) {
      database.jdbi().useHandle(handle -> handle.execute(change));
      assertThat(new SessionCheck(database).examine())
          .singleElement()
          .satisfies(found -> {
            assertThat(found.severity()).isEqualTo(Severity.ERROR);
            assertThat(found.what()).contains(problem);
          });
    }
  }

  @ParameterizedTest
  @EachDatabase
  void schemaThatRequiresALaterVersionIsNeitherUsedNorMigrated(DatabaseProduct product) {
    try (Database database = TestDatabases.create(product)) {
      assertThat(new SchemaCheck(database, DoctorTest.NEEDS).examine())
          .singleElement()
          .extracting(Finding::severity)
          .isEqualTo(Severity.OK);
      migrateByALaterVersion(database);
      database
          .jdbi()
          .useHandle(
              handle -> handle.execute("update schema_compatibility set oldest_version = '999'"));

      assertThat(new SchemaCheck(database, DoctorTest.NEEDS).examine())
          .singleElement()
          .satisfies(found -> {
            assertThat(found.severity()).isEqualTo(Severity.ERROR);
            assertThat(found.what()).contains("newer", "999 (of a later version)");
            assertThat(found.remedy()).contains("worker.jar that belongs to the schema");
          });
      Schema schema = new Schema(database);
      for (Runnable use : List.<Runnable>of(schema::requireCurrent, schema::migrate)) {
        assertThatThrownBy(use::run)
            .isInstanceOfSatisfying(
                ProgramException.class,
                refusal -> assertThat(refusal.category()).isEqualTo(ErrorCategory.CONFIGURATION))
            .hasMessageContaining("newer");
      }
    }
  }

  /** Covers durability, the connection limit and read-only mode. */
  @Test
  void unsafeMariaDbServerSettingsAreReported() {
    try (Database database = TestDatabases.create(DatabaseProduct.MARIADB)) {
      assertThat(new SessionCheck(database).examine())
          .extracting(Finding::severity)
          .containsExactly(Severity.OK);
      assertThat(new DurabilityCheck(database).examine())
          .hasSize(2)
          .allSatisfy(found -> assertThat(found.severity()).isEqualTo(Severity.WARNING))
          .extracting(each -> each.remedy().toString())
          .satisfiesExactly(
              first -> assertThat(first).contains("innodb_flush_log_at_trx_commit = 1"),
              second -> assertThat(second).contains("sync_binlog = 1"));
      assertThat(new PoolCheck(database, DoctorTest.withPoolSize(10_000)).examine())
          .singleElement()
          .satisfies(found -> assertThat(found.remedy()).contains("max_connections"));

      database.jdbi().useHandle(handle -> handle.execute("set global read_only = 1"));
      try {
        assertThat(new SessionCheck(database).examine())
            .singleElement()
            .satisfies(found -> assertThat(found.what()).contains("read-only"))
            .extracting(Finding::severity)
            .isEqualTo(Severity.UNREACHABLE);
      } finally {
        database.jdbi().useHandle(handle -> handle.execute("set global read_only = 0"));
      }
    }
  }

  @Test
  void schemaChangedByHandIsNotUsed() {
    try (Database database = TestDatabases.create(DatabaseProduct.H2)) {
      database
          .jdbi()
          .useHandle(handle ->
              handle.execute(
                  "update \"lanekeeper_schema_history\" set \"checksum\" = 1"
                      + " where \"version\" = '1'"));
      assertThat(new SchemaCheck(database, DoctorTest.NEEDS).examine())
          .singleElement()
          .satisfies(found -> {
            assertThat(found.severity()).isEqualTo(Severity.ERROR);
            assertThat(found.what()).contains("not the one that this version needs");
          });
    }
  }

  /** One connection is reserved for maintenance, so the pool needs one more than the handlers. */
  @ParameterizedTest
  @CsvSource({"17,OK,''", "16,WARNING,--db-pool-size 17", "4,WARNING,--db-pool-size 17"})
  void poolThatIsTooSmallForTheHandlersIsReported(int size, Severity severity, String fix) {
    try (Database database = oneConnection(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL))) {
      assertThat(new PoolCheck(database, DoctorTest.withPoolSize(size)).examine())
          .singleElement()
          .satisfies(found -> {
            assertThat(found.severity()).isEqualTo(severity);
            assertThat(found.what()).startsWith(size + " ");
            assertThat(found.remedy()).startsWith(fix);
          });
    }
  }

  @Test
  void embeddedDatabaseReportsThatOneHandlerRunsAtATime() {
    try (Database database = oneConnection(TestDatabases.newUrl(DatabaseProduct.H2))) {
      assertThat(new PoolCheck(database, DoctorTest.withPoolSize(19)).examine())
          .singleElement()
          .satisfies(found -> {
            assertThat(found.severity()).isEqualTo(Severity.NOTE);
            assertThat(found.what()).endsWith("so one handler runs and not 16");
          });
    }
  }

  @Test
  void poolAboveTheServersConnectionLimitIsReported() {
    try (Database database = oneConnection(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL))) {
      assertThat(new PoolCheck(database, DoctorTest.withPoolSize(10_000)).examine())
          .singleElement()
          .satisfies(found -> {
            assertThat(found.severity()).isEqualTo(Severity.WARNING);
            assertThat(found.what()).contains("may grow to 10000", "connections left");
            assertThat(found.remedy()).contains("max_connections");
          });
    }
  }

  private static void migrateByALaterVersion(Database database) {
    database
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                """
                insert into "lanekeeper_schema_history"
                  ("installed_rank", "version", "description", "type", "script", "checksum",
                   "installed_by", "execution_time", "success")
                values (999, '999', 'of a later version', 'SQL', 'V999__of_a_later_version.sql',
                        1, 'somebody', 1, true)
                """
                    .replace('"', database.product() == DatabaseProduct.MARIADB ? '`' : '"')));
  }

  private static Database oneConnection(String url) {
    return Database.open(
        new DatabaseSettings(
            url,
            Optional.empty(),
            Optional.empty(),
            Optional::empty,
            1,
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            Duration.ofSeconds(20),
            SessionTimeZone.DEFAULT,
            SessionSharing.AUTO));
  }
}
