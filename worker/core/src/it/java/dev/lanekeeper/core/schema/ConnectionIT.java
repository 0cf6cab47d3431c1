package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.SessionSharing;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class ConnectionIT {

  @ParameterizedTest
  @EachDatabase
  void sessionIsInUtc(DatabaseProduct product) {
    String zone = TestDatabase.of(product).timeZone();
    inTimeZone(
        "Asia/Tokyo",
        () -> assertThat(queryOne(TestDatabases.newUrl(product), zone)).isEqualTo("UTC"));
  }

  /** AET is a Java alias for Australia/Sydney that PostgreSQL does not know. */
  @Test
  void connectsWithAJvmTimeZoneThatTheServerDoesNotKnow() {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    inTimeZone(
        "AET",
        () -> {
          int offset = TimeZone.getDefault().getRawOffset();
          assertThat(queryOne(url, "show time zone")).isEqualTo("UTC");
          assertThat(TimeZone.getDefault().getRawOffset()).isEqualTo(offset);
        });
  }

  private static void inTimeZone(String name, Runnable work) {
    TimeZone before = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone(name));
    try {
      work.run();
    } finally {
      TimeZone.setDefault(before);
    }
  }

  @Test
  void unresponsiveHostLeavesTimeToTryTheNextOne() throws Exception {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    List<Socket> waiting = new ArrayList<>();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      fillAcceptQueue(silent, waiting);
      String both = url.replace("://", "://127.0.0.1:" + silent.getLocalPort() + ",");
      assertThat(queryOne(both, "select 'here'")).isEqualTo("here");
    } finally {
      for (Socket socket : waiting) {
        socket.close();
      }
    }
  }

  /** Fills the accept queue, so that further connection attempts get no response. */
  private static void fillAcceptQueue(ServerSocket silent, List<Socket> waiting) throws Exception {
    for (int i = 0; i < 10; i++) {
      Socket socket = new Socket();
      waiting.add(socket);
      try {
        socket.connect(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), silent.getLocalPort()), 500);
      } catch (SocketTimeoutException full) {
        return;
      }
    }
    assumeThat(waiting).as("the system queues every connection").isEmpty();
  }

  @Test
  void passwordIsFetchedForEachNewConnection() throws Exception {
    AtomicInteger passwordReads = new AtomicInteger();
    DatabaseSettings defaults =
        TestDatabases.settings(TestDatabases.newUrl(DatabaseProduct.POSTGRESQL));
    DatabaseSettings settings =
        new DatabaseSettings(
            defaults.url(),
            defaults.schema(),
            defaults.user(),
            () -> Optional.of("password " + passwordReads.incrementAndGet()),
            2,
            defaults.lockTimeout(),
            defaults.statementTimeout(),
            defaults.idleInTransactionTimeout(),
            SessionTimeZone.DEFAULT,
            SessionSharing.AUTO);
    try (Database database = Database.open(settings);
        Connection one = database.dataSource().getConnection();
        Connection two = database.dataSource().getConnection()) {
      assertThat(one.isValid(5) && two.isValid(5)).isTrue();
      assertThat(passwordReads).hasValueGreaterThanOrEqualTo(2);
    }
  }

  /** The pool itself reports only a connection timeout. */
  @Test
  void outageReportsTheServersError() {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    String role = "guest_of_" + url.replaceAll(".*/(\\w+)\\?.*", "$1");
    try (Database owner = Database.open(TestDatabases.settings(url))) {
      owner.jdbi().useHandle(handle -> handle.execute("create role " + role + " login"));
      try (Database guest =
          Database.open(TestDatabases.settings(url.replaceAll("user=\\w+", "user=" + role)))) {
        owner.jdbi().useHandle(handle -> handle.execute("alter role " + role + " nologin"));
        guest.dataSource().getHikariPoolMXBean().softEvictConnections();
        String end =
            "select pg_terminate_backend(pid) from pg_stat_activity where usename = '" + role + "'";
        owner.jdbi().useHandle(handle -> handle.execute(end));
        await()
            .atMost(Duration.ofSeconds(30))
            .untilAsserted(() ->
                assertThatThrownBy(
                        () -> guest.reading().useHandle(handle -> handle.execute("select 1")))
                    .satisfies(failure ->
                        assertThat(SqlFailures.reason(failure).orElseThrow())
                            .isEqualTo("FATAL: role \"" + role + "\" is not permitted to log in")));
      }
    }
  }

  private static String queryOne(String url, String sql) {
    try (Database database = Database.open(TestDatabases.settings(url))) {
      return database.reading().withHandle(handle -> handle.select(sql).mapTo(String.class).one());
    }
  }
}
