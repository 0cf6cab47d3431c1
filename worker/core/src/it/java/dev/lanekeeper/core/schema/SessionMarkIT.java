package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alibaba.druid.filter.FilterAdapter;
import com.alibaba.druid.filter.FilterChain;
import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.proxy.jdbc.StatementProxy;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Ends the sessions of this process, as another worker would after this one has frozen. */
class SessionMarkIT {

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void borrowedSessionEndsButATransactionOfTheApplicationDoesNot(DatabaseProduct product)
      throws Exception {
    String url = TestDatabases.newUrl(product);
    Duration limit = Duration.ofMinutes(5);
    try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.DRUID_WITH_WALL, url, 2);
        Connection otherWorker = DriverManager.getConnection(url)) {
      SessionMark mark = SessionMark.random();
      Jdbi jdbi =
          SqlDatabase.borrowing(
                  pool.dataSource(),
                  new SessionSettings(
                      Optional.empty(), SessionTimeZone.DEFAULT, limit, limit, limit, mark))
              .jdbi();
      jdbi.useTransaction(handle -> handle.execute("select 1"));
      try (Connection application = pool.dataSource().getConnection()) {
        application.setAutoCommit(false);
        PlainStatements.execute(application, "select 1");

        assertThatThrownBy(() ->
                jdbi.useTransaction(frozen -> {
                  frozen.execute("select 1");
                  await().pollDelay(Duration.ofSeconds(3)).until(() -> true);
                  SessionMark.of(mark.newId()).endStalledSessions(otherWorker);
                  await()
                      .pollInSameThread()
                      .until(() -> frozen.select("select 1").mapTo(Integer.class).one() == 0);
                }))
            .isInstanceOf(JdbiException.class);

        assertThat(PlainStatements.query(application, "select 1")).isEqualTo("1");
        application.rollback();
      }
    }
  }

  @Test
  void proxyThatAnswersKillItselfGetsNoNumber() throws Exception {
    String url = TestDatabases.newUrl(DatabaseProduct.MARIADB);
    List<String> answeredByProxy = new ArrayList<>();
    try (Database database = Database.open(TestDatabases.settings(url));
        Connection frozen = TestDatabases.besidePool(database);
        DruidDataSource proxy = new DruidDataSource()) {
      proxy.setUrl(url);
      proxy.setProxyFilters(List.of(new ProxySqlKills(answeredByProxy)));
      String isConnected =
          "select count(*) from information_schema.processlist where id = "
              + PlainStatements.query(frozen, "select connection_id()");

      try (Connection otherWorker = proxy.getConnection()) {
        await()
            .until(() -> {
              database.sessionSettings().mark().endStalledSessions(otherWorker);
              return !answeredByProxy.isEmpty()
                  || PlainStatements.query(otherWorker, isConnected).equals("0");
            });
      }
    }
    assertThat(answeredByProxy).isEmpty();
  }

  /** Keeps the statements from the server that ProxySQL applies to its own client sessions. */
  private static final class ProxySqlKills extends FilterAdapter {
    /** See {@code MySQL_Session::handle_command_query_kill} in ProxySQL. */
    private static final String KILL = "(?i)kill\\s+(connection |query )?\\s*\\d+\\s*";

    private final List<String> answered;

    ProxySqlKills(List<String> answered) {
      this.answered = answered;
    }

    @Override
    public boolean statement_execute(FilterChain chain, StatementProxy statement, String sql)
        throws SQLException {
      if (sql.matches(KILL)) {
        answered.add(sql);
        return false;
      }
      return super.statement_execute(chain, statement, sql);
    }
  }
}
