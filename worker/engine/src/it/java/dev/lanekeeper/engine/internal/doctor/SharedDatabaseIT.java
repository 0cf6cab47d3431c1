package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.ApplicationSql;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.SessionSharing;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lanekeeper is installed into the existing database of an application. */
class SharedDatabaseIT {
  private static final String APPLICATION =
      "create table customer (id int primary key); insert into customer values (7)";

  @ParameterizedTest
  @EachDatabase
  void tablesAreCreatedBesideThoseOfTheApplication(DatabaseProduct product) {
    try (Database database = open(TestDatabases.newUrl(product), null)) {
      execute(database, APPLICATION);
      Schema schema = new Schema(database);
      schema.migrate();
      schema.requireCurrent();
      assertThat(schema.migrate()).isZero();
      assertThat(numbers(database, "select id from customer")).containsExactly(7);
      assertThat(numbers(database, "select count(*) from inbox")).containsExactly(0);
    }
  }

  @Test
  void severalProcessesMayMigrateAtOnce() {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    try (Database database = open(url, null)) {
      execute(database, APPLICATION);
    }
    int applied =
        IntStream.range(0, 4)
            .parallel()
            .map(_ -> {
              try (Database database = open(url, "own")) {
                return new Schema(database).migrate();
              }
            })
            .sum();
    try (Database database = open(url, "own")) {
      new Schema(database).requireCurrent();
      assertThat(applied).isPositive();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lanekeeper", "Order Service", "a\"b'c", "select", "100%_äß"})
  void dedicatedSchemaMayHaveAnyName(String name) {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    try (Database database = open(url, name)) {
      execute(database, "create table public.inbox (id int)");
      Schema schema = new Schema(database);
      schema.migrate();
      schema.requireCurrent();
      assertThat(schema.missing()).isEmpty();
      assertThat(schema.describeLocation())
          .startsWith("in schema \"" + name + "\" of database \"test_");
      assertThat(numbers(database, "select count(settlement) from inbox")).containsExactly(0);
    }
    try (Database without = open(url, null)) {
      assertThatThrownBy(() -> new Schema(without).requireCurrent())
          .hasMessageContaining("in another schema: add --schema ");
    }
  }

  /** An application may have its own table named inbox, which its handlers must get. */
  @Test
  void handlerFindsTheTablesOfTheApplicationFirst() {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    try (Database plain = open(url, null)) {
      execute(plain, "create schema sales; create table sales.inbox (letter int)");
      execute(plain, "insert into sales.inbox values (42)");
    }
    try (Database database = open(url + "&currentSchema=sales", "lanekeeper")) {
      new Schema(database).migrate();
      database
          .jdbi()
          .useTransaction(handle -> {
            String letters = "select letter from inbox";
            assertThat(
                    ApplicationSql.<List<Integer>, RuntimeException>run(
                        handle,
                        () -> {
                          handle.execute("create table parcel (id int)");
                          handle.execute("select count(*) from outbox_group");
                          return handle.select(letters).mapTo(Integer.class).list();
                        }))
                .containsExactly(42);
            assertThat(handle.select("select count(event_id) from inbox").mapTo(int.class).one())
                .isZero();
          });
      assertThat(numbers(database, "select count(*) from sales.parcel")).containsExactly(0);
      assertThat(numbers(database, "select count(event_id) from inbox")).containsExactly(0);
    }
  }

  /** In MariaDB a schema is another database on the server. One transaction covers both. */
  @Test
  void mariaDbHasTheTablesInAnotherDatabase() {
    String url = TestDatabases.newUrl(DatabaseProduct.MARIADB);
    try (Database database = open(url, "Order Service")) {
      Schema schema = new Schema(database);
      schema.migrate();
      schema.requireCurrent();
      assertThat(schema.missing()).isEmpty();
      assertThat(schema.describeLocation()).isEqualTo("in database \"Order Service\"");
      assertThat(InboxSize.read(database.reading(), "g").bytes()).isPresent();
      database
          .jdbi()
          .useTransaction(handle -> {
            ApplicationSql.<Object, RuntimeException>run(
                handle, () -> handle.select("select current_timestamp").mapToMap().list());
            assertThat(handle.select("select count(event_id) from inbox").mapTo(int.class).one())
                .isZero();
          });
    }
    try (Database plain = open(url, null)) {
      execute(plain, "create table inbox (letter int)");
      execute(plain, "insert into inbox values (42)");
      assertThatThrownBy(() -> new Schema(plain).migrate())
          .hasMessageContainingAll("already has the table \"inbox\"", "--schema lanekeeper");
    }
    try (Database database = open(url, "Order Service")) {
      assertThat(numbers(database, "select count(event_id) from inbox")).containsExactly(0);
      List<Integer> letters =
          database
              .jdbi()
              .inTransaction(handle ->
                  ApplicationSql.<List<Integer>, RuntimeException>run(
                      handle,
                      () -> handle.select("select letter from inbox").mapTo(int.class).list()));
      assertThat(letters).containsExactly(42);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create table outbox (id int)|the table \"outbox\"",
        "create view effect as select 1 as one|the view \"effect\"",
        "create type attempt as enum ('a')|the type \"attempt\"",
        "create table own (id int); create index inbox_old on own (id)|the index \"inbox_old\""
      })
  void nameClashIsReportedBeforeAnythingIsCreated(String taken) {
    try (Database database = open(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL), null)) {
      execute(database, taken.split("\\|")[0]);
      assertThatThrownBy(() -> new Schema(database).migrate())
          .isInstanceOfSatisfying(
              ProgramException.class,
              refusal -> assertThat(refusal.category()).isEqualTo(ErrorCategory.CONFIGURATION))
          .hasMessageContainingAll(
              "schema \"public\"", taken.split("\\|")[1], "--schema lanekeeper");
      assertThat(
              numbers(database, "select count(*) from pg_class where relname like 'lanekeeper%'"))
          .containsExactly(0);
    }
  }

  @Test
  void missingPrivilegeErrorShowsTheGrantStatement() {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    String role = "clerk_of_" + url.replaceAll(".*/(\\w+)\\?.*", "$1");
    try (Database owner = open(url, null)) {
      execute(owner, "create role " + role + " login");
      assertRefused(url, role, null, "grant usage, create on schema public to " + role);
      assertRefused(url, role, "lanekeeper", "create schema lanekeeper authorization " + role);

      execute(owner, "create schema lanekeeper authorization " + role);
      try (Database clerk = open(as(url, role), "lanekeeper")) {
        new Schema(clerk).migrate();
        new Schema(clerk).requireCurrent();
      }
      new Schema(owner).migrate();
      try (Database clerk = open(as(url, role), null)) {
        assertThatThrownBy(() -> new Schema(clerk).requireCurrent())
            .isInstanceOf(ProgramException.class)
            .hasMessageContainingAll(
                "permission denied", "grant select, insert, update, delete on all tables")
            .hasMessageNotContaining("worker.jar migrate");
      }
    }
  }

  private static void assertRefused(
      String url, String role, @Nullable String schema, String grant) {
    try (Database clerk = open(as(url, role), schema)) {
      assertThatThrownBy(() -> new Schema(clerk).migrate())
          .isInstanceOf(ProgramException.class)
          .hasMessageEndingWith("run: " + grant);
    }
  }

  private static String as(String url, String role) {
    return url.replaceAll("user=\\w+", "user=" + role);
  }

  @Test
  void migrationMayTakeLongerThanAStatementOfTheWorker() throws Exception {
    try (Database database = open(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL), "own");
        var handle = database.withoutTimeLimits().open();
        var rows =
            handle
                .getConnection()
                .createStatement()
                .executeQuery(
                    """
                    select current_setting('statement_timeout')
                           || current_setting('idle_in_transaction_session_timeout')
                    """)) {
      rows.next();
      assertThat(rows.getString(1)).isEqualTo("00");
      assertThat(handle.getConnection().getNetworkTimeout()).isZero();
    }
  }

  private static Database open(String url, @Nullable String schema) {
    DatabaseSettings usual = TestDatabases.settings(url);
    return Database.open(
        new DatabaseSettings(
            url,
            Optional.ofNullable(schema).map(SchemaName::new),
            usual.user(),
            usual.password(),
            2,
            usual.lockTimeout(),
            usual.statementTimeout(),
            usual.idleInTransactionTimeout(),
            SessionTimeZone.DEFAULT,
            SessionSharing.AUTO));
  }

  private static void execute(Database database, String sql) {
    database.jdbi().useHandle(handle -> handle.createScript(sql).execute());
  }

  private static List<Integer> numbers(Database database, String sql) {
    return database.jdbi().withHandle(handle -> handle.select(sql).mapTo(Integer.class).list());
  }
}
