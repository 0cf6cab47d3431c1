package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.ApplicationSql;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.store.sql.ServerZone;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Follows the advice about time zones, and reads a handler's rows as a client in the server's zone.
 */
@Isolated("changes the zones of the JVM and of the shared server")
@ParameterizedClass
@EnumSource(names = {"POSTGRESQL", "MARIADB"})
class TimeZoneCheckIT {
  private static final Pattern ADVICE = Pattern.compile("set --session-time-zone (\\S+) ");
  private static final OffsetDateTime WINTER = OffsetDateTime.parse("2026-03-08T17:30:00+08:00");
  private static final String BERLIN = "Europe/Berlin";

  private final TimeZone jvmZone = TimeZone.getDefault();
  private final boolean isPostgres;
  private final String url;
  private final Handle application;

  TimeZoneCheckIT(DatabaseProduct product) {
    isPostgres = product == DatabaseProduct.POSTGRESQL;
    url = TestDatabases.newUrl(product);
    application = Jdbi.open(url);
    application.execute(
        isPostgres
            ? "create table paid (zoned timestamptz, plain timestamp, made timestamp default now())"
            : "create table paid (zoned timestamp null, plain datetime, made datetime default now())");
  }

  @AfterEach
  void restoreZones() {
    TimeZone.setDefault(jvmZone);
    if (!isPostgres) {
      application.execute("set global time_zone = default");
    }
    application.close();
  }

  @ParameterizedTest
  @CsvSource({
    "+08:00, UTC, default, +08:00",
    "+08:00, UTC, keep, +08:00",
    "+08:00, Asia/Shanghai, default, +08:00",
    "+08:00, Asia/Shanghai, keep, none",
    "-03:30, UTC, default, -03:30",
    "Europe/Berlin, UTC, default, Europe/Berlin",
    "Europe/Berlin, Africa/Lagos, keep, Europe/Berlin",
    "+00:00, Asia/Shanghai, keep, UTC",
    "+00:00, Asia/Shanghai, default, none",
    "+00:00, UTC, default, none",
    "+00:00, UTC, keep, none"
  })
  void applicationReadsTheRightTimesAfterTheAdvice(
      String server, String jvm, String setting, String expectedAdvice) {
    useZones(server, jvm);
    Optional<String> advice;
    try (Database database = open(setting)) {
      advice = advice(database);
    }
    assertThat(advice.orElse("none")).isEqualTo(expectedAdvice);

    try (Database database = open(advice.orElse(setting))) {
      assertThat(new SessionCheck(database).examine())
          .extracting(Finding::severity)
          .containsExactly(Severity.OK);
      assertThat(new ClockCheck(database).examine())
          .extracting(Finding::severity)
          .containsExactly(Severity.OK);
      ZoneId zone = ZoneId.of(server);
      for (OffsetDateTime time : List.of(WINTER, WINTER.plusMonths(4))) {
        store(database, time);
        assertThat(List.of(read("zoned"), read("plain")))
            .containsOnly(time.atZoneSameInstant(zone).toLocalDateTime());
        assertThat(Duration.between(read("made"), LocalDateTime.now(zone)).toMinutes()).isZero();
      }
    }
  }

  /** A table must not change its zone with an upgrade, even if its times are shifted. */
  @ParameterizedTest
  @CsvSource({
    "default, UTC, 9",
    "default, Asia/Shanghai, 9",
    "UTC, UTC, 9",
    "keep, UTC, 9",
    "keep, Asia/Shanghai, 17",
    "+08:00, UTC, 17"
  })
  void eachSettingStoresWhatEarlierVersionsDid(String setting, String jvm, int plainHour) {
    useZones("+08:00", jvm);

    try (Database database = open(setting)) {
      store(database, WINTER);
    }

    assertThat(read("plain").getHour()).isEqualTo(plainHour);
    assertThat(read("zoned").getHour())
        .isEqualTo(!isPostgres && setting.equals("keep") ? plainHour : 17);
  }

  @Test
  void namedZoneAndAnApplicationsPoolAreTrusted() throws SQLException {
    useZones("+08:00", "UTC");

    try (Database named = open("UTC");
        Database kept = open("keep")) {
      assertThat(advice(named)).isEmpty();
      assertThat(advice(SqlDatabase.borrowing(kept.dataSource(), kept.sessionSettings())))
          .isEmpty();
    }
  }

  private void useZones(String server, String jvm) {
    TimeZone.setDefault(TimeZone.getTimeZone(jvm));
    if (isPostgres) {
      String name = application.select("select current_database()").mapTo(String.class).one();
      application.execute(
          server.equals(BERLIN)
              ? "set time zone '" + server + "'"
              : "set time zone interval '" + server + "' hour to minute");
      application.execute("alter database " + name + " set timezone from current");
    } else {
      if (server.equals(BERLIN)) {
        loadBerlin();
      }
      application.execute("set global time_zone = ?, session time_zone = ?", server, server);
    }
  }

  /** Fills the server's time zone tables, which are empty after its installation. */
  private void loadBerlin() {
    application.execute("replace into mysql.time_zone values (1, 'N')");
    application.execute("replace into mysql.time_zone_name values (?, 1)", BERLIN);
    application.execute(
        "replace into mysql.time_zone_transition_type values (1, 0, 3600, 0, 'CET'), (1, 1, 7200, 1, 'CEST')");
    ZoneRules rules = ZoneId.of(BERLIN).getRules();
    Stream.iterate(
            rules.previousTransition(WINTER.toInstant()),
            change -> rules.nextTransition(change.getInstant()))
        .limit(24)
        .forEach(change ->
            application.execute(
                "replace into mysql.time_zone_transition values (1, ?, ?)",
                change.toEpochSecond(),
                change.isGap() ? 1 : 0));
  }

  private Database open(String setting) {
    return Database.open(
        setting.equals("default")
            ? TestDatabases.withOptions(url)
            : TestDatabases.withOptions(url, "--session-time-zone", setting));
  }

  /** Without the setting, the start offers the server's zone. With keep, the check warns. */
  private static Optional<String> advice(SqlDatabase database) {
    if (database.sessionSettings().timeZone().isDefault()) {
      return ServerZone.of(database).flatMap(ServerZone::id).filter(id -> !id.equals("UTC"));
    }
    return new SessionCheck(database)
        .examine().stream()
            .filter(finding -> finding.severity() == Severity.WARNING)
            .flatMap(finding -> ADVICE.matcher(finding.toString()).results())
            .map(match -> match.group(1))
            .findFirst();
  }

  private void store(Database database, OffsetDateTime time) {
    application.execute("delete from paid");
    database
        .jdbi()
        .useTransaction(handle ->
            ApplicationSql.run(
                handle,
                () -> handle.execute("insert into paid (zoned, plain) values (?, ?)", time, time)));
  }

  /** Reads a column as text, so that no driver converts it. */
  private LocalDateTime read(String column) {
    String text =
        application
            .select("select left(concat(" + column + ", ''), 19) from paid")
            .mapTo(String.class)
            .one();
    return LocalDateTime.parse(text.replace(' ', 'T'));
  }
}
