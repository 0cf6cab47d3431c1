package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.PgBouncer;
import dev.lanekeeper.testing.TestDatabases;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program must not use up the sessions of its database server. */
class OwnSessionsIT {
  private static final String KEEP_ALIVE =
      """
      select name || '=' || setting from pg_settings
       where name like 'tcp%' and source in ('session', 'client', 'database')
      """;

  private final String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);

  @Test
  void serverEndsASilentSessionAfterTwoMinutes() throws SQLException {
    try (Database database = Database.open(TestDatabases.withOptions(url));
        Connection forHeartbeats = TestDatabases.besidePool(database)) {
      assertThat(TestDatabases.query(database.jdbi(), KEEP_ALIVE))
          .containsExactlyInAnyOrder(
              "tcp_keepalives_idle=60",
              "tcp_keepalives_interval=10",
              "tcp_keepalives_count=6",
              "tcp_user_timeout=120000")
          .isEqualTo(TestDatabases.query(Jdbi.create(forHeartbeats), KEEP_ALIVE));
    }
  }

  @Test
  void keepAliveInTheUrlStays() {
    assertThat(keepAlive(url + "&options=-c%20tcp_keepalives_idle=600"))
        .containsExactly("tcp_keepalives_idle=600");
  }

  @Test
  void onlyShorterTimesOfTheServerStay() {
    try (Handle admin = Jdbi.open(url)) {
      String name = admin.select("select current_database()").mapTo(String.class).one();
      admin.execute("alter database " + name + " set tcp_keepalives_idle = 300");
      admin.execute("alter database " + name + " set tcp_keepalives_interval = 5");
    }

    assertThat(keepAlive(url)).contains("tcp_keepalives_idle=60", "tcp_keepalives_interval=5");
  }

  @Test
  void sessionsOfAPoolerStayUnchanged(@TempDir Path folder) throws Exception {
    try (PgBouncer pooler = PgBouncer.start(folder, url, "transaction", 1)) {
      assertThat(keepAlive(pooler.url())).isEmpty();
    }
  }

  @Test
  void poolerThatRefusesAFurtherClientIsNoOutage(@TempDir Path folder) throws Exception {
    try (PgBouncer pooler = PgBouncer.start(folder, url, "transaction", 1, "max_client_conn = 2");
        Database database = Database.openElastic(TestDatabases.settings(pooler.url()));
        Connection first = database.dataSource().getConnection();
        Connection second = database.dataSource().getConnection()) {
      assertThatThrownBy(database.dataSource()::getConnection)
          .hasMessageContaining("all 2 connections are in use");
    }
  }

  @Test
  void userWhoMayNotReadTheSettingsStillConnects() {
    Jdbi.create(url).useHandle(admin -> admin.execute("revoke select on pg_settings from public"));

    try (Database database =
        Database.open(TestDatabases.withOptions(url + "&options=-c%20role=pg_signal_backend"))) {
      assertThat(
              TestDatabases.query(
                  database.jdbi(), "select has_table_privilege('pg_settings', 'select')"))
          .containsExactly("f");
    }
  }

  @Test
  void sessionsOfAnApplicationStayUnchanged() throws SQLException {
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(url);
      pool.setMaximumPoolSize(1);
      SqlDatabase database = SqlDatabase.borrowing(pool, TestDatabases.settings(url).session());

      assertThat(TestDatabases.query(database.jdbi(), KEEP_ALIVE)).isEmpty();
    }
  }

  @Test
  void poolStaysElasticAfterAPause() {
    try (Database database = Database.openElastic(TestDatabases.settings(url))) {
      database.closeIdleConnections();
      database.keepConnections();

      assertThat(database.dataSource().getMinimumIdle()).isEqualTo(6);
      assertThat(database.dataSource().getIdleTimeout()).isBetween(10_000L, 60_000L);
    }
  }

  @Test
  void slowLoginsOfABurstDoNotWaitForTheFirst() throws SQLException {
    String address = URI.create(url.substring("jdbc:".length())).getAuthority();
    ExecutorService burst = Executors.newCachedThreadPool();
    try (FaultProxy proxy = FaultProxy.forwardingTo(address);
        Database database =
            Database.openElastic(
                TestDatabases.settings(
                    url.replace(address, proxy.endpoints()) + "&options=-c%20post_auth_delay=1"));
        Connection first = database.dataSource().getConnection();
        Connection second = database.dataSource().getConnection()) {
      proxy.set(FaultProxy.Fault.STALLED);
      var unused = burst.submit(() -> database.dataSource().getConnection());
      await().until(() -> proxy.connections() > 2);

      for (int i = 0; i < database.poolSize(); i++) {
        unused = burst.submit(() -> database.dataSource().getConnection());
      }

      await().untilAsserted(() -> assertThat(proxy.connections()).isEqualTo(database.poolSize()));
      proxy.set(FaultProxy.Fault.NONE);
    } finally {
      burst.shutdownNow();
    }
  }

  @Test
  void poolWithoutAConnectionToASilentServerIsNotExhausted() {
    String address = URI.create(url.substring("jdbc:".length())).getAuthority();
    try (FaultProxy proxy = FaultProxy.forwardingTo(address);
        Database database =
            Database.open(TestDatabases.withOptions(url.replace(address, proxy.endpoints())))) {
      HikariPoolMXBean pool = database.dataSource().getHikariPoolMXBean();
      await().until(() -> pool.getTotalConnections() == database.poolSize());
      database.closeIdleConnections();
      database.dataSource().setConnectionTimeout(250);
      proxy.set(FaultProxy.Fault.STALLED);

      assertThatThrownBy(database.dataSource()::getConnection)
          .isInstanceOfSatisfying(
              SQLException.class,
              failure -> assertThat(SqlFailures.isExhaustedPool(failure)).isFalse());
      proxy.set(FaultProxy.Fault.NONE);
    }
  }

  @Test
  void poolOfH2StaysFixed() {
    try (Database database =
        Database.openElastic(TestDatabases.settings(TestDatabases.newUrl(DatabaseProduct.H2)))) {
      assertThat(database.dataSource().getMinimumIdle()).isEqualTo(database.poolSize());
    }
  }

  private static List<String> keepAlive(String url) {
    try (Database database = Database.open(TestDatabases.withOptions(url))) {
      return TestDatabases.query(database.jdbi(), KEEP_ALIVE);
    }
  }
}
