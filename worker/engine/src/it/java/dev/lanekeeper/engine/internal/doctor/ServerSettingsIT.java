package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.ApplicationSql;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.consumer.PendingWork;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.ServerZone;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlStatements;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers whose time zone, SQL mode or limits are not the default. */
class ServerSettingsIT {
  private static final Instant TIME = Instant.parse("2026-03-29T02:30:00.123456Z");

  @ParameterizedTest
  @EachDatabase
  void sessionTimeZoneAffectsHandlersButNotStoredTimestamps(DatabaseProduct product) {
    try (Database utc = TestDatabases.create(product);
        Database east =
            Database.open(
                TestDatabases.withOptions(
                    utc.dataSource().getJdbcUrl(), "--session-time-zone", "+08:00"))) {
      assertThat(handlerOffsetHours(utc)).isZero();
      assertThat(handlerOffsetHours(east)).isEqualTo(8);

      east.jdbi()
          .useHandle(handle ->
              handle.execute(
                  "insert into receiving_period (consumer_group, began_at, ended_at) values ('g', ?, current_timestamp)",
                  TIME));

      assertThat(
              TestDatabases.query(
                      utc.reading(), "select concat(began_at, '') from receiving_period")
                  .get(0))
          .matches("2026-03-29 (02:30:00.123456(\\+00)?|10:30:00.123456\\+08)");
      for (Database reader : List.of(utc, east)) {
        assertThat(time(reader, "began_at")).isEqualTo(TIME);
        assertThat(Duration.between(time(reader, "ended_at"), Instant.now()).toMinutes()).isZero();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Beijing,auto,is not a time zone",
    "Asia/Shanghai,auto,does not know",
    "Asia/Shanghai,shared,does not know"
  })
  void unknownZoneIsRefusedWithAnAlternative(String zone, String sessions, String reason) {
    String url = TestDatabases.newUrl(DatabaseProduct.MARIADB);
    assertThatThrownBy(() ->
            Database.open(
                TestDatabases.withOptions(
                    url, "--session-time-zone", zone, "--db-sessions", sessions)))
        .isInstanceOf(ProgramException.class)
        .hasMessageContainingAll("--session-time-zone", reason, "+08:00");
  }

  @Test
  void zoneInTheConfigurationOfPostgresIsFoundWithoutSpecialRights() {
    try (RestartablePostgres server = RestartablePostgres.start()) {
      String url = server.newUrl();
      try (Handle administrator = Jdbi.open(url)) {
        administrator.execute("create user shop");
        administrator.execute("alter system set timezone = 'Asia/Tokyo'");
        administrator.execute("alter system set log_timezone = 'Asia/Shanghai'");
        administrator.execute("select pg_reload_conf()");
      }

      await()
          .untilAsserted(() ->
              assertThat(serverZone(url.replace("user=postgres", "user=shop")))
                  .isEqualTo("Asia/Tokyo"));
    }
  }

  @Test
  void tablesAreFoundWithoutBackslashEscapes() {
    String url =
        TestDatabases.newUrl(DatabaseProduct.MARIADB)
            + "&sessionVariables=sql_mode='NO_BACKSLASH_ESCAPES'";
    try (Database database = TestDatabases.open(url)) {
      assertThat(new SchemaCheck(database, DoctorTest.NEEDS).examine())
          .extracting(Finding::severity)
          .containsExactly(Severity.OK);

      database.jdbi().useHandle(handle -> handle.execute("rename table purge_turn to purgexturn"));
      assertThat(new Schema(database).missing()).hasToString("[table purge_turn]");
    }
  }

  @Test
  void resultsAreNotCutByTheSelectLimit() {
    String url =
        TestDatabases.newUrl(DatabaseProduct.MARIADB) + "&sessionVariables=sql_select_limit=1";
    try (Database database = TestDatabases.open(url);
        Handle unprepared = Jdbi.open(url)) {
      assertThat(new SchemaCheck(database, DoctorTest.NEEDS).examine())
          .extracting(Finding::severity)
          .containsExactly(Severity.OK);

      List<String> names = List.of("a", "b");
      for (String name : names) {
        var worker = new WorkerRow.Identity(name, "test", "host", 1, "1", "simple", List.of());
        database
            .jdbi()
            .useHandle(it -> new WorkerRows().insert(it, name, worker, WorkerState.RECEIVING));
      }
      // A poll leaves a shared session as it is.
      unprepared.setTemplateEngine(
          database.jdbi().getConfig(SqlStatements.class).getTemplateEngine());
      assertThat(PendingWork.find(unprepared, names, names)).containsOnlyKeys(names);
    }
  }

  @Test
  void freeConnectionsLeaveOutThoseOfOtherRolesAndReservedOnes() throws Exception {
    try (RestartablePostgres server = RestartablePostgres.start()) {
      String url = server.url("postgres");
      int reserved;
      try (Handle administrator = Jdbi.open(url)) {
        administrator.execute("create user shop");
        administrator.execute("alter system set max_connections = 12");
        administrator.execute("alter system set superuser_reserved_connections = 3");
        reserved =
            administrator.getConnection().getMetaData().getDatabaseMajorVersion() < 16 ? 0 : 2;
        if (reserved > 0) {
          administrator.execute("alter system set reserved_connections = " + reserved);
        }
      }
      server.stopGracefully();
      server.startAgain();

      try (Handle first = Jdbi.open(url);
          Handle second = Jdbi.open(url);
          Handle worker = Jdbi.open(url.replace("user=postgres", "user=shop"))) {
        int free = 12 - 3 - reserved - List.of(first, second).size();
        Dialect dialect = Dialect.of(DatabaseProduct.POSTGRESQL);
        await().until(() -> dialect.connectionProblems(worker, free).isEmpty());
        assertThat(dialect.connectionProblems(worker, free + 1))
            .singleElement()
            .satisfies(found -> assertThat(found.what()).contains(free + " connections left"));
      }
    }
  }

  private static String serverZone(String url) {
    try (Database database = Database.open(TestDatabases.withOptions(url))) {
      return ServerZone.of(database).orElseThrow().name();
    }
  }

  private static Instant time(Database database, String column) {
    return database
        .reading()
        .withHandle(handle ->
            handle
                .select("select " + column + " from receiving_period")
                .mapTo(Instant.class)
                .one());
  }

  private static int handlerOffsetHours(Database database) {
    String sql =
        database.product() == DatabaseProduct.MARIADB
            ? "select timestampdiff(hour, utc_timestamp(), now())"
            : "select extract(timezone_hour from current_timestamp)";
    try (Handle handle = database.jdbi().open()) {
      return ApplicationSql.run(handle, () -> handle.select(sql).mapTo(int.class).one());
    }
  }
}
