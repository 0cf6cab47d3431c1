package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Provokes errors in a database, and checks how the worker classifies the driver's exceptions. */
public final class RealErrors {
  private enum Meaning {
    /** The attempt counts. */
    FAILED,
    /** The message is retried, and other messages continue. */
    RETRIED,
    OUTAGE
  }

  private interface Action {
    void run(Connection connection) throws SQLException;
  }

  private record Row(String name, Meaning expected, Action action) {}

  private static final List<String> COMMON_SETUP =
      List.of(
          "create table item (id int primary key, n int not null check (n >= 0), code varchar(2))",
          "insert into item values (1, 1, 'a'), (2, 2, 'b')",
          "create table part (item int, foreign key (item) references item (id))");

  private static final String VIEW =
      "create view small_item as select * from item where n < 10 with check option";

  private static final List<String> MYSQL_SETUP =
      List.of(
          VIEW,
          "create table shirt (size enum('S', 'M'))",
          "create procedure empty_cursor() begin declare v int; declare c cursor for select n from item where id = 0; open c; fetch c into v; end",
          "create procedure closed_cursor() begin declare c cursor for select 1; close c; end",
          "create procedure missing_case() case 1 when 2 then select 1; end case",
          "create procedure lone_resignal() resignal");

  private static final String LOCKED_ROW = "update item set n = 3 where id = 2";

  private RealErrors() {}

  /** Checks all errors of a product in an empty database, with the driver that the URL selects. */
  public static void verify(DatabaseProduct product, String url) throws SQLException {
    try (Connection other = DriverManager.getConnection(url)) {
      execute(other, COMMON_SETUP);
      List<Row> rows = new ArrayList<>(common());
      switch (product) {
        case H2 -> rows.addAll(h2());
        case POSTGRESQL -> {
          execute(other, List.of(VIEW));
          rows.addAll(postgres());
        }
        case MARIADB -> {
          execute(other, MYSQL_SETUP);
          rows.addAll(mySql());
        }
      }
      other.setAutoCommit(false);
      execute(other, List.of(LOCKED_ROW));
      assertSoftly(softly -> {
        for (Row row : rows) {
          Throwable failure = catchThrowable(() -> provoke(url, row));
          softly.assertThat(failure).as(row.name()).isInstanceOf(SQLException.class);
          if (failure instanceof SQLException sql) {
            softly
                .assertThat(meaning(sql))
                .as(
                    "%s: state %s, code %d, %s",
                    row.name(), sql.getSQLState(), sql.getErrorCode(), sql)
                .isEqualTo(row.expected());
          }
        }
      });
    }
  }

  private static List<Row> common() {
    return List.of(
        sql(Meaning.FAILED, "insert into item values (1, 1, 'a')"),
        sql(Meaning.FAILED, "insert into item values (3, null, 'a')"),
        sql(Meaning.FAILED, "insert into item values (3, -1, 'a')"),
        sql(Meaning.FAILED, "insert into item values (3, 1, 'too long')"),
        sql(Meaning.FAILED, "insert into item values (3, 99999999999, 'a')"),
        sql(Meaning.FAILED, "insert into item values (3, 'text', 'a')"),
        sql(Meaning.FAILED, "insert into item values (3, 1 / 0, 'a')"),
        sql(Meaning.FAILED, "insert into part values (9)"),
        sql(Meaning.FAILED, "select (select n from item)"),
        sql(Meaning.FAILED, "select * from no_such_table"),
        new Row(
            "unset parameter",
            Meaning.FAILED,
            connection -> {
              try (PreparedStatement statement =
                  connection.prepareStatement("select * from item where id = ?")) {
                statement.execute();
              }
            }));
  }

  private static List<Row> h2() {
    return List.of(
        sql(Meaning.FAILED, "call signal('U0001', 'own state')"),
        sql(Meaning.RETRIED, "set lock_timeout 10", LOCKED_ROW),
        sql(
            Meaning.RETRIED,
            "set query_timeout 10",
            "select sum(rand()) from system_range(1, 9999999999)"));
  }

  private static List<Row> postgres() {
    return List.of(
        sql(Meaning.FAILED, "insert into small_item values (3, 10, 'a')"),
        sql(Meaning.FAILED, "do $$ begin raise 'refused'; end $$"),
        sql(Meaning.FAILED, "do $$ begin raise sqlstate 'U0001'; end $$"),
        sql(
            Meaning.FAILED,
            "do $$ declare v int; begin select n into strict v from item where id = 0; end $$"),
        sql(Meaning.RETRIED, "set lock_timeout = 10", LOCKED_ROW),
        sql(Meaning.RETRIED, "set statement_timeout = 10", "select pg_sleep(20)"),
        sql(Meaning.OUTAGE, "set default_transaction_read_only = on", "delete from part"),
        sql(Meaning.OUTAGE, "select pg_terminate_backend(pg_backend_pid())", "select 1"));
  }

  private static List<Row> mySql() {
    return List.of(
        sql(Meaning.FAILED, "insert into small_item values (3, 10, 'a')"),
        sql(Meaning.FAILED, "insert into shirt values ('XL')"),
        sql(Meaning.FAILED, "call empty_cursor()"),
        sql(Meaning.FAILED, "call closed_cursor()"),
        sql(Meaning.FAILED, "call missing_case()"),
        sql(Meaning.FAILED, "call lone_resignal()"),
        sql(Meaning.FAILED, "signal sqlstate '45000'"),
        sql(Meaning.FAILED, "signal sqlstate '45000' set mysql_errno = 1205"),
        sql(Meaning.FAILED, "signal sqlstate 'U0001' set mysql_errno = 1021"),
        sql(Meaning.FAILED, "signal sqlstate '99001'"),
        sql(Meaning.FAILED, "signal sqlstate '02000'"),
        sql(Meaning.FAILED, "signal sqlstate '53001'"),
        sql(Meaning.FAILED, "signal sqlstate '40001'"),
        sql(Meaning.FAILED, "signal sqlstate '57001' set mysql_errno = 30001"),
        new Row(
            "check option in a batch",
            Meaning.FAILED,
            connection -> {
              try (PreparedStatement batch =
                  connection.prepareStatement("insert into small_item values (?, 10, 'a')")) {
                for (int id : List.of(3, 4)) {
                  batch.setInt(1, id);
                  batch.addBatch();
                }
                batch.executeBatch();
              }
            }),
        sql(Meaning.RETRIED, "set innodb_lock_wait_timeout = 1", LOCKED_ROW),
        new Row(
            "query timeout",
            Meaning.RETRIED,
            connection -> {
              try (Statement statement = connection.createStatement()) {
                statement.setQueryTimeout(1);
                statement.execute("select * from item where id = 2 for update");
              }
            }),
        sql(Meaning.OUTAGE, "start transaction read only", "delete from part"),
        new Row(
            "killed connection",
            Meaning.OUTAGE,
            connection -> {
              assertThatThrownBy(() -> execute(connection, List.of("kill connection_id()")))
                  .isInstanceOf(SQLException.class);
              execute(connection, List.of("select 1"));
            }));
  }

  private static Row sql(Meaning expected, String... statements) {
    return new Row(
        String.join("; ", statements),
        expected,
        connection -> execute(connection, List.of(statements)));
  }

  private static void provoke(String url, Row row) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      row.action().run(connection);
    }
  }

  private static void execute(Connection connection, List<String> statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static Meaning meaning(SQLException failure) {
    FailureClassifier classifier = new FailureClassifier();
    if (classifier.isOutage(failure)) {
      return Meaning.OUTAGE;
    }
    return classifier.classify(failure) == FailureClassifier.Kind.FAILED
        ? Meaning.FAILED
        : Meaning.RETRIED;
  }
}
