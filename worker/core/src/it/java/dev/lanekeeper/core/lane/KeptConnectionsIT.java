package dev.lanekeeper.core.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.PgBouncer;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** In the library, the messages of a backlog pass their connection on. */
class KeptConnectionsIT {
  private static final int MESSAGES = 300;

  /** The limits are those of worker.jar in {@code RoundTripsIT}. */
  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, HIKARI, 3",
    "POSTGRESQL, HIKARI_WITHOUT_AUTO_COMMIT, 3",
    "POSTGRESQL, DRUID_WITH_WALL, 3",
    "MARIADB, HIKARI, 5",
    "MARIADB, HIKARI_WITHOUT_AUTO_COMMIT, 5",
    "MARIADB, DRUID_WITH_WALL, 5"
  })
  void backlogTakesFewRoundTripsAndLeavesThePoolUnchanged(
      DatabaseProduct product, ApplicationPool.Kind kind, int limit) {
    String url = TestDatabases.newUrl(product);
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    try (FaultProxy proxy = new FaultProxy("127.0.0.1", port);
        ProcessingFixture fixture =
            new ProcessingFixture(
                product, url.replace(":" + port + "/", ":" + proxy.port() + "/"))) {
      ApplicationPool pool = fixture.borrowFrom(kind);
      inEachSession(
          fixture,
          pool,
          handle ->
              handle.execute(
                  product == DatabaseProduct.MARIADB
                      ? "set lock_wait_timeout = 77"
                      : "set lock_timeout = 77"));
      List<String> before = inEachSession(fixture, pool, handle -> state(product, handle));
      Set<Integer> active = ConcurrentHashMap.newKeySet();
      fixture.handlerDoes((_, _) -> {
        active.add(pool.activeConnections().getAsInt());
        return Optional.empty();
      });
      drain(fixture, 0); // Creates the groups.
      int trips = proxy.roundTrips();

      drain(fixture, MESSAGES);

      assertThat((proxy.roundTrips() - trips) / (double) MESSAGES).isLessThan(limit + 0.9);
      assertThat(active).isSubsetOf(1, 2);
      await().until(() -> pool.activeConnections().getAsInt() == 0);
      assertThat(inEachSession(fixture, pool, handle -> state(product, handle))).isEqualTo(before);
    }
  }

  @Test
  void poolerGetsNoSessionSettings(@TempDir Path folder) throws IOException {
    try (PgBouncer pooler =
            PgBouncer.start(
                folder, TestDatabases.newUrl(DatabaseProduct.POSTGRESQL), "transaction", 4);
        ProcessingFixture fixture =
            new ProcessingFixture(
                DatabaseProduct.POSTGRESQL, pooler.url() + "&prepareThreshold=0")) {
      fixture.borrowFrom(ApplicationPool.Kind.HIKARI);

      drain(fixture, 0);

      assertThat(pooler.leftBehind()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void failuresAndLostConnectionsDoNotReachTheNextMessage(DatabaseProduct product) {
    try (ProcessingFixture fixture =
        new ProcessingFixture(product, TestDatabases.newUrl(product))) {
      ApplicationPool pool = fixture.borrowFrom(ApplicationPool.Kind.HIKARI);
      AtomicInteger calls = new AtomicInteger();
      fixture.handlerDoes((_, handle) -> {
        switch (calls.incrementAndGet()) {
          case 50 -> handle.execute("delete from no_such_table");
          case 100 -> Wrappers.physical(handle.getConnection()).close();
          default -> {}
        }
        return Optional.empty();
      });

      drain(fixture, 0);

      assertThat(fixture.runs()).isEqualTo(MESSAGES + 2);
      await().until(() -> pool.activeConnections().getAsInt() == 0);
    }
  }

  private static void drain(ProcessingFixture fixture, int first) {
    try (LaneWorker worker = new LaneWorker(fixture, 2)) {
      worker.submit(
          IntStream.range(first, first + MESSAGES)
              .mapToObj(i -> Messages.unsequenced("G" + i % 50, "" + i))
              .toArray(RawMessage[]::new));
      worker.awaitIdle();
    }
    assertThat(fixture.query("select event_id from effect_log"))
        .hasSize(first + MESSAGES)
        .doesNotHaveDuplicates();
  }

  private static <T> List<T> inEachSession(
      ProcessingFixture fixture, ApplicationPool pool, Function<Handle, T> action) {
    Jdbi jdbi =
        Jdbi.create(() -> {
          Connection connection = pool.dataSource().getConnection();
          connection.setAutoCommit(true);
          return connection;
        });
    List<Handle> handles =
        Stream.generate(jdbi::open).limit(fixture.database().poolSize()).toList();
    try {
      return handles.stream().map(action).toList();
    } finally {
      handles.forEach(Handle::close);
    }
  }

  private static String state(DatabaseProduct product, Handle handle) {
    String query =
        product == DatabaseProduct.MARIADB
            ? "select @@lock_wait_timeout, @@innodb_lock_wait_timeout, @@time_zone"
            : "select name, setting from pg_settings where source = 'session' union all select mode, locktype from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()";
    // Druid's firewall would refuse the query.
    return Jdbi.create(physical(handle))
            .withHandle(direct -> direct.select(query).mapToMap().list())
        + " "
        + handle.getTransactionIsolationLevel();
  }

  private static Connection physical(Handle handle) {
    try {
      return Wrappers.physical(handle.getConnection());
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
  }
}
