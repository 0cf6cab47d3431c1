package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.ReservedConnection;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * MySQL with a global {@code autocommit=0} and {@code sql_select_limit=2}. The server reports
 * auto-commit to each new connection although it is off, and some drivers rely on that.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MySqlGlobalsIT {
  private static final String NOTES = "select n from note order by n";

  @AutoClose private final MySqlServer server;
  @AutoClose private final Handle observer;

  MySqlGlobalsIT() throws IOException, InterruptedException {
    server = MySqlServer.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0");
    observer = Jdbi.open(server.url("mariadb", "shop") + "&createDatabaseIfNotExist=true");
    observer.execute("create table note (n integer)");
    observer.execute("set global autocommit = 0, global sql_select_limit = 2");
  }

  @BeforeEach
  void deleteNotes() {
    observer.execute("delete from note");
  }

  Stream<Arguments> ownPools() {
    return urls().flatMap(url -> Stream.of("auto", "shared").map(it -> Arguments.of(url, it)));
  }

  Stream<Arguments> applicationPools() {
    return urls()
        .flatMap(url -> Stream.of(ApplicationPool.Kind.values()).map(it -> Arguments.of(url, it)));
  }

  private Stream<String> urls() {
    String connectorJ = server.url("mysql", "shop");
    return Stream.of(
        server.url("mariadb", "shop"), connectorJ, connectorJ + "&useLocalSessionState=true");
  }

  /** Workers, commands and the relay all open their pools in this way. */
  @ParameterizedTest
  @MethodSource("ownPools")
  void ownPoolCommitsEachStatementAndReadsAllRows(String url, String sessions) {
    try (Database database =
        Database.open(TestDatabases.withOptions(url, "--db-sessions", sessions))) {
      assertStatementsAreCommitted(database);
      assertThat(notes(database.reading())).containsExactly(1, 2, 3);
    }
  }

  @ParameterizedTest
  @MethodSource("applicationPools")
  void applicationPoolCommitsEachStatementAndReadsAllRows(String url, ApplicationPool.Kind kind)
      throws SQLException {
    try (ApplicationPool pool = ApplicationPool.open(kind, url, 1)) {
      SqlDatabase database = borrow(pool, url);
      assertStatementsAreCommitted(database);
      assertThat(notes(database.reading())).containsExactly(1, 2, 3);

      try (Connection connection = pool.dataSource().getConnection()) {
        assertThat(PlainStatements.query(connection, "select @@sql_select_limit")).isEqualTo("2");
        assertThat(PlainStatements.query(connection, "select @@autocommit"))
            .as("the mode that the pool has asked for")
            .isEqualTo(kind == ApplicationPool.Kind.HIKARI_WITHOUT_AUTO_COMMIT ? "0" : "1");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("applicationPools")
  void transactionOnANewConnectionEndsWithoutASuccessor(String url, ApplicationPool.Kind kind)
      throws SQLException {
    try (ApplicationPool pool = ApplicationPool.open(kind, url, 1);
        Handle handle = borrow(pool, url).jdbi().open()) {
      insert(handle.begin(), 1);
      handle.rollback();
      insert(handle, 2);

      assertThat(committedNotes()).containsExactly(2);
    }
  }

  @ParameterizedTest
  @MethodSource("applicationPools")
  void pollOfAnApplicationPoolKeepsNoSnapshot(String url, ApplicationPool.Kind kind)
      throws SQLException {
    try (ApplicationPool pool = ApplicationPool.open(kind, url, 1)) {
      assertPollsSeeANewRow(borrow(pool, url));
    }
  }

  @ParameterizedTest
  @MethodSource("ownPools")
  void pollOfTheOwnPoolKeepsNoSnapshot(String url, String sessions) {
    try (Database database =
        Database.open(TestDatabases.withOptions(url, "--db-sessions", sessions))) {
      // Only a connection that nothing else has used shows the fault.
      database.dataSource().getHikariPoolMXBean().softEvictConnections();
      assertPollsSeeANewRow(database);
    }
  }

  @Test
  void applicationIsWarnedOnlyIfItsDriverMisreportsAutoCommit() throws SQLException {
    String url = server.url("mariadb", "shop");
    String remedy = "sessionVariables=autocommit=1";

    assertThat(warnings(url)).singleElement().asString().contains(remedy);
    assertThat(warnings(url + "&" + remedy)).isEmpty();
    assertThat(warnings(server.url("mysql", "shop"))).isEmpty();
  }

  /** MySQL's driver implements {@code setMaxRows} with the variable that Lanekeeper restores. */
  @Test
  void limitOfAnEarlierStatementIsNotRestored() throws SQLException {
    String url = server.url("mysql", "shop");
    try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.HIKARI, url, 1)) {
      SqlDatabase database = borrow(pool, url);
      try (Connection connection = pool.dataSource().getConnection();
          Statement statement = connection.createStatement()) {
        statement.setMaxRows(1);
        statement.execute(NOTES);
      }
      observer.execute("insert into note values (1), (2), (3)");

      assertThat(notes(database.reading())).containsExactly(1, 2, 3);
      assertThat(notes(Jdbi.create(pool.dataSource()))).containsExactly(1, 2);
    }
  }

  private void assertStatementsAreCommitted(SqlDatabase database) {
    try (ReservedConnection heartbeats = database.reserve(System::nanoTime)) {
      heartbeats.jdbi().useHandle(handle -> insert(handle, 1));
      assertThat(committedNotes()).containsExactly(1);
    }
    database.jdbi().useHandle(handle -> insert(handle, 2));
    assertThat(committedNotes()).containsExactly(1, 2);
    MessageTransaction.run(database.jdbi(), handle -> insert(handle, 3));
    assertThat(committedNotes()).containsExactly(1, 2, 3);
  }

  private void assertPollsSeeANewRow(SqlDatabase database) {
    assertThat(notes(database.polling())).isEmpty();
    insert(observer, 1);
    assertThat(notes(database.polling())).containsExactly(1);
  }

  private static List<String> warnings(String url) throws SQLException {
    Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.common.jdbc");
    ListAppender<ILoggingEvent> written = new ListAppender<>();
    written.start();
    logger.addAppender(written);
    try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.HIKARI, url, 1)) {
      borrow(pool, url);
    } finally {
      logger.detachAppender(written);
    }
    return written.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  private static SqlDatabase borrow(ApplicationPool pool, String url) throws SQLException {
    return SqlDatabase.borrowing(pool.dataSource(), TestDatabases.settings(url).session());
  }

  private static void insert(Handle handle, int note) {
    handle.execute("insert into note values (?)", note);
  }

  private List<Integer> committedNotes() {
    return observer.select(NOTES).mapTo(Integer.class).list();
  }

  private static List<Integer> notes(Jdbi jdbi) {
    return jdbi.withHandle(handle -> handle.select(NOTES).mapTo(Integer.class).list());
  }
}
