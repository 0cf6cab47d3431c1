package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.ApplicationSql;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers whose time zone or SQL mode is not the default. */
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
          .useHandle(
              handle ->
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

  @Test
  void doctorWarnsAboutTheServersZoneUntilOneIsChosen() {
    String url = TestDatabases.newUrl(DatabaseProduct.MARIADB);
    try (Handle administrator = Jdbi.open(url)) {
      administrator.execute("set global time_zone = '+08:00'");
      try (Database standard = Database.open(TestDatabases.withOptions(url));
          Database kept =
              Database.open(TestDatabases.withOptions(url, "--session-time-zone", "keep"))) {
        assertThat(handlerOffsetHours(standard)).isZero();
        Finding finding = new SessionCheck(standard).examine().get(0);
        assertThat(finding.severity()).isEqualTo(Severity.WARNING);
        assertThat(finding.toString()).contains("+08:00", "--session-time-zone keep");

        assertThat(handlerOffsetHours(kept)).isEqualTo(8);
        assertThat(new SessionCheck(kept).examine())
            .extracting(Finding::severity)
            .containsExactly(Severity.OK);
        assertThat(new ClockCheck(kept).examine())
            .extracting(Finding::severity)
            .containsExactly(Severity.OK);

        administrator.execute("set global time_zone = '+00:00'");
        assertThat(new SessionCheck(standard).examine())
            .extracting(Finding::severity)
            .containsExactly(Severity.OK);
      } finally {
        administrator.execute("set global time_zone = default");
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
    assertThatThrownBy(
            () ->
                Database.open(
                    TestDatabases.withOptions(
                        url, "--session-time-zone", zone, "--db-sessions", sessions)))
        .isInstanceOf(ProgramException.class)
        .hasMessageContainingAll("--session-time-zone", reason, "+08:00");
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

  private static Instant time(Database database, String column) {
    return database
        .reading()
        .withHandle(
            handle ->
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
