package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.common.jdbc.ApplicationSql;
import dev.lanekeeper.common.jdbc.ConnectionChanges;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Lanekeeper's statements on a pool that an application has configured. */
class ApplicationPoolIT {
  private static final SessionSettings SETTINGS =
      new SessionSettings(
          Optional.empty(),
          SessionTimeZone.KEEP,
          Duration.ofSeconds(3),
          Duration.ofSeconds(40),
          Duration.ofSeconds(50),
          SessionMark.random());

  @ParameterizedTest
  @CsvSource({
    "H2,true",
    "H2,false",
    "POSTGRESQL,true",
    "POSTGRESQL,false",
    "MARIADB,true",
    "MARIADB,false"
  })
  void workIsCommittedAndTheConnectionIsReturnedUnchanged(
      DatabaseProduct product, boolean autoCommit) throws SQLException {
    try (HikariDataSource pool = pool(product, autoCommit)) {
      List<Object> before = state(product, pool);
      SqlDatabase database = SqlDatabase.borrowing(pool, SETTINGS);
      new Schema(database).migrate();
      new Schema(database).requireCurrent();

      database.jdbi().useHandle(handle -> insert(handle, "statement"));
      database.jdbi().useTransaction(handle -> insert(handle, "transaction"));
      MessageTransaction.run(
          database.jdbi(),
          handle -> {
            insert(handle, "message");
            assertThat(handle.getTransactionIsolationLevel())
                .isEqualTo(TransactionIsolationLevel.READ_COMMITTED);
            assertThat(handle.select(sessionQuery(product)).mapTo(String.class).one())
                .startsWith("3");
          });
      assertThatThrownBy(() ->
              database
                  .jdbi()
                  .useTransaction(handle -> {
                    insert(handle, "failed");
                    insert(handle, "failed");
                  }))
          .isInstanceOf(JdbiException.class);

      assertThat(TestDatabases.query(database.reading(), "select name from consumer_handler"))
          .containsExactlyInAnyOrder("statement", "transaction", "message");
      assertThat(state(product, pool)).isEqualTo(before);
    }
  }

  /** MariaDB's default level would hide the second row until the transaction ends. */
  @ParameterizedTest
  @EnumSource(names = {"HIKARI", "HIKARI_WITHOUT_AUTO_COMMIT", "DRUID"})
  void eachUseOfOneHandleHasTheSettings(ApplicationPool.Kind kind) throws SQLException {
    String url = TestDatabases.newUrl(DatabaseProduct.MARIADB);
    String session = sessionQuery(DatabaseProduct.MARIADB);
    try (ApplicationPool pool = ApplicationPool.open(kind, url, 1);
        Handle other = Jdbi.open(url)) {
      other.execute("create table note (n integer)");
      List<Object> before = state(DatabaseProduct.MARIADB, pool.dataSource());

      try (Handle handle = SqlDatabase.borrowing(pool.dataSource(), SETTINGS).jdbi().open()) {
        for (int round = 0; round < 2; round++) {
          handle.useTransaction(transaction -> {
            int rows = transaction.select("select n from note").mapToMap().list().size();
            other.execute("insert into note values (1)");
            assertThat(transaction.select("select n from note").mapToMap()).hasSize(rows + 1);
          });
          assertThat(handle.select(session).mapTo(String.class).one()).startsWith("3 3 ");
        }
      }

      assertThat(state(DatabaseProduct.MARIADB, pool.dataSource())).isEqualTo(before);
    }
  }

  @Test
  void statementOfALateCallbackDoesNotChangeTheSessionAgain() throws SQLException {
    try (HikariDataSource pool = pool(DatabaseProduct.MARIADB, false)) {
      List<Object> before = state(DatabaseProduct.MARIADB, pool);
      SqlDatabase database = SqlDatabase.borrowing(pool, SETTINGS);
      try (Connection connection = pool.getConnection()) {
        ConnectionChanges changes = new ConnectionChanges(connection);
        Connection joined = database.join(connection, changes);
        assertThat(PlainStatements.query(joined, "select @@lock_wait_timeout")).isEqualTo("3");
        changes.undo();

        PlainStatements.execute(joined, "select 1");
      }
      assertThat(state(DatabaseProduct.MARIADB, pool)).isEqualTo(before);
    }
  }

  @Test
  void connectionThatCannotBeRestoredIsReplaced() throws SQLException {
    try (HikariDataSource pool = pool(DatabaseProduct.MARIADB, true)) {
      List<Object> before = state(DatabaseProduct.MARIADB, pool);
      try (Connection connection = pool.getConnection();
          ConnectionChanges changes = new ConnectionChanges(connection)) {
        changes.onClose(() -> PlainStatements.execute(connection, "set no_such_variable = 1"));
      }
      assertThat(state(DatabaseProduct.MARIADB, pool)).as("the session id").isNotEqualTo(before);
    }
  }

  @ParameterizedTest
  @EachDatabase
  void statementsOfHandlersAreNotTranslated(DatabaseProduct product) throws SQLException {
    String text = "current_timestamp from inbox fetch first 1 row only";
    try (HikariDataSource pool = pool(product, true);
        Handle handle = SqlDatabase.borrowing(pool, SETTINGS).jdbi().open()) {
      String result =
          ApplicationSql.run(
              handle, () -> handle.select("select '" + text + "'").mapTo(String.class).one());
      assertThat(result).isEqualTo(text);
    }
  }

  private static void insert(Handle handle, String name) {
    handle.execute("insert into consumer_handler (consumer_group, name) values ('g', ?)", name);
  }

  private static HikariDataSource pool(DatabaseProduct product, boolean autoCommit) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(
        TestDatabases.newUrl(product) + (product == DatabaseProduct.H2 ? ";MODE=PostgreSQL" : ""));
    pool.setMaximumPoolSize(1);
    pool.setAutoCommit(autoCommit);
    pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
    return pool;
  }

  private static List<Object> state(DatabaseProduct product, DataSource pool) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      return List.of(
          connection.getAutoCommit(),
          connection.getTransactionIsolation(),
          connection.getNetworkTimeout(),
          PlainStatements.query(connection, sessionQuery(product)));
    }
  }

  /** Returns a query for the lock timeout, followed by other settings and the session id. */
  private static String sessionQuery(DatabaseProduct product) {
    return switch (product) {
      case H2 -> "select concat_ws(' ', lock_timeout(), current_schema, session_id())";
      case POSTGRESQL ->
          """
          select concat_ws(' ', current_setting('lock_timeout'), current_setting('statement_timeout'),
                           current_setting('search_path'), pg_backend_pid())
          """;
      case MARIADB ->
          """
          select concat_ws(' ', @@innodb_lock_wait_timeout, @@lock_wait_timeout, @@wait_timeout,
                           /*M! @@max_statement_time, */ @@time_zone, database(), connection_id())
          """;
    };
  }
}
