package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PostgresStatus;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.PgBouncer;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lanekeeper shares the sessions of a real PgBouncer with an application. */
class PoolerCheckIT {
  private static final String SETTINGS =
      """
      select concat_ws(' ', current_setting('lock_timeout'), current_setting('statement_timeout'),
                       current_setting('idle_in_transaction_session_timeout'),
                       current_setting('synchronous_commit'),
                       current_setting('transaction_isolation'), extract(timezone_hour from now()))
      """;

  @TempDir Path folder = Path.of("");
  private final String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);

  @ParameterizedTest
  @CsvSource({
    "session,auto,OK",
    "session,exclusive,OK",
    "transaction,auto,OK",
    "transaction,exclusive,ERROR"
  })
  void doctorRefusesOnlySharedSessionsThatAreDeclaredExclusive(
      String mode, String sessions, Severity severity) throws Exception {
    try (PgBouncer pooler = PgBouncer.start(folder, url, mode, 5);
        Database database =
            Database.open(TestDatabases.withOptions(pooler.url(), "--db-sessions", sessions))) {
      assertThat(new SessionCheck(database).examine())
          .extracting(Finding::severity)
          .containsExactly(severity);
    }
  }

  @Test
  void transactionsAreMarkedOnlyOnDirectConnections() throws Exception {
    try (PgBouncer pooler = PgBouncer.start(folder, url, "transaction", 5)) {
      assertThat(isMarked(url)).isTrue();
      assertThat(isMarked(pooler.url())).isFalse();
    }
  }

  private static boolean isMarked(String url) {
    return Jdbi.create(url)
        .inTransaction(handle -> {
          handle
              .createQuery("select " + PostgresStatus.MARK)
              .bind("process_id", PostgresStatus.processId(handle.getConnection()))
              .mapTo(String.class)
              .list();
          return PostgresStatus.isInMarkedTransaction(handle.getConnection());
        });
  }

  @Test
  void directConnectionsNeedNoStatementsPerTransaction() {
    try (Database database = Database.open(TestDatabases.withOptions(url, "--schema", "own"))) {
      assertThat(database.sharesSessions()).isFalse();
    }
  }

  @Test
  void eachClientOfOneSessionHasItsOwnSettings() throws Exception {
    try (PgBouncer pooler = PgBouncer.start(folder, url, "transaction", 1);
        Handle application = pooler.application().open()) {
      application.execute(
          "set statement_timeout = '7s'; set synchronous_commit = off; set default_transaction_isolation = serializable");
      String before = settings(application);
      String own = "5s 30s 1min on read committed 8";
      try (Database database =
              Database.open(
                  TestDatabases.withOptions(pooler.url(), "--session-time-zone", "+08:00"));
          Handle handle = database.jdbi().open()) {
        assertThat(settings(handle)).isEqualTo(own);
        assertThatThrownBy(() -> handle.execute("select 1 / 0")).hasMessageContaining("zero");
        assertThat(handle.inTransaction(PoolerCheckIT::settings)).isEqualTo(own);
        assertThat(settings(application)).isEqualTo(before).contains("7s", "off", "serializable");

        settings(handle.begin().savepoint("first"));
        assertThat(settings(handle.rollbackToSavepoint("first"))).isEqualTo(own);
        handle.rollback();
        assertThat(settings(application)).isEqualTo(before);
      }
    }
  }

  @Test
  void migrationsAndCursorsLeaveNothingInTheSessions() throws Exception {
    try (PgBouncer pooler = PgBouncer.start(folder, url, "transaction", 2);
        Database database =
            Database.open(TestDatabases.withOptions(pooler.url(), "--schema", "own"))) {
      assertThat(pooler.leftBehind()).isEmpty();
      new Schema(database).migrate();
      new Schema(database).requireComplete();
      for (int i = 0; i < 10; i++) {
        assertThat(database.reading().withHandle(PoolerCheckIT::fetchInSteps)).hasSize(5);
        assertThat(database.reading().inTransaction(PoolerCheckIT::fetchInSteps)).hasSize(5);
      }
      assertThat(pooler.leftBehind()).isEmpty();
    }
  }

  private static List<Integer> fetchInSteps(Handle handle) {
    return handle.select("select generate_series(1, 5)").setFetchSize(2).mapTo(int.class).list();
  }

  private static String settings(Handle handle) {
    return handle.select(SETTINGS).mapTo(String.class).one();
  }
}
