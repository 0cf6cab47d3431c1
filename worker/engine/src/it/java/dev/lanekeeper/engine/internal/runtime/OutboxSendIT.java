package dev.lanekeeper.engine.internal.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.api.internal.EventIds;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.TestDatabases;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends as a handler does, on an application's pool with an SQL firewall. */
@ParameterizedClass
@CsvSource({"H2, 2", "POSTGRESQL, 1", "MARIADB, 2", "mysql, 2", "mariadb, 2"})
class OutboxSendIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String COMMITTED = "committed";

  private final int expectedStatements;
  private final String url;
  private final Jdbi jdbi;
  private final Outbox outbox;
  @AutoClose private final ApplicationPool pool;

  /**
   * @param database a product, or in lower case the driver for a MySQL server
   */
  OutboxSendIT(String database, int expectedStatements) throws Exception {
    this.url =
        Character.isLowerCase(database.charAt(0))
            ? newMySqlUrl(database)
            : TestDatabases.newUrl(DatabaseProduct.valueOf(database));
    this.expectedStatements = expectedStatements;
    this.pool = ApplicationPool.open(ApplicationPool.Kind.DRUID_WITH_WALL, url, 4);
    this.jdbi = Jdbi.create(pool.dataSource());
    try (Lanekeeper keeper = Lanekeeper.builder(pool.dataSource()).localDelivery(true).build()) {
      keeper.migrate();
      this.outbox = keeper.outbox();
    }
  }

  /** With {@code createDatabaseIfNotExist}, a new connection would wait for open transactions. */
  private static String newMySqlUrl(String driver) throws Exception {
    String name = "send_" + UUID.randomUUID().toString().substring(0, 8);
    Jdbi.create(MySqlServer.shared().url(driver, ""))
        .useHandle(handle -> handle.execute("create database " + name));
    return MySqlServer.shared().url(driver, name);
  }

  @AfterEach
  void endHandler() {
    EventIds.clear();
  }

  @Test
  void knownGroupTakesFewStatements() throws SQLException {
    assertThat(handle("first", "a")).isEqualTo(1);
    AtomicInteger statements = new AtomicInteger();

    long number =
        jdbi.inTransaction(handle ->
            outbox.send(counting(handle.getConnection(), statements), causedBy("second", "b")));

    assertThat(number).isEqualTo(2);
    assertThat(statements).hasValue(expectedStatements);
  }

  @Test
  void repeatedEventUsesNoNumberUnlessItsBodyDiffers() throws SQLException {
    assertThat(
            List.of(
                handle("first", "a"),
                handle("second", "b"),
                handle("first", "a"),
                handle("first", "other"),
                handle("third", "c")))
        .containsExactly(1L, 2L, 1L, 3L, 4L);
    assertThat(TestDatabases.query(jdbi, "select sequence from outbox order by sequence"))
        .containsExactly("1", "2", "3", "4");
  }

  /** PostgreSQL's own search for deadlocks, after its timer, would end with 40P01. */
  @Test
  void oneOfTwoHandlersThatSendInOppositeOrderGivesWayAtOnce() throws Exception {
    assumeThat(url).as("H2 runs one handler at a time").doesNotStartWith("jdbc:h2");
    CyclicBarrier bothHoldAGroup = new CyclicBarrier(2);
    Callable<Integer> meet = () -> bothHoldAGroup.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

    Future<String> forth = transfer("A", meet, "B");
    Future<String> back = transfer("B", meet, "A");

    assertThat(List.of(forth.get(), back.get()))
        .containsExactlyInAnyOrder(
            COMMITTED, url.startsWith("jdbc:postgresql") ? "55P03" : "40001");
    assertThat(TestDatabases.query(jdbi, "select last_sequence from outbox_group"))
        .containsExactly("1", "1");
  }

  @Test
  void handlerWaitsForASecondGroupWhoseOwnerDoesNotNeedItsFirst() throws Exception {
    assumeThat(url).startsWith("jdbc:postgresql");
    String longWaits =
        """
        select pid
          from pg_stat_activity
         where datname = current_database()
           and wait_event_type = 'Lock'
           and query_start < clock_timestamp() - interval '50 ms'
        """;

    Future<String> waiting =
        jdbi.inTransaction(owner -> {
          beginHandler("owner");
          send(owner, "B");
          send(owner, "C");
          Future<String> other = transfer("A", () -> 0, "B");
          await()
              .atMost(TIMEOUT)
              .until(() ->
                  other.isDone() || !TestDatabases.query(Jdbi.create(url), longWaits).isEmpty());
          return other;
        });

    assertThat(waiting.get()).isEqualTo(COMMITTED);
  }

  /** The server's table of locks has room for only about 64 for each connection. */
  @Test
  void transactionOfManyGroupsTakesOneAdvisoryLock() throws SQLException {
    assumeThat(url).startsWith("jdbc:postgresql");
    String locks =
        """
        select objid
          from pg_locks join pg_stat_activity using (pid)
         where locktype = 'advisory'
           and datname = current_database()
        """;

    jdbi.useTransaction(handle -> {
      beginHandler("many");
      for (String group : List.of("A", "A", "B", "C", "A", "D")) {
        send(handle, group);
      }
      assertThat(TestDatabases.query(Jdbi.create(url), locks)).hasSize(1);
    });
  }

  /**
   * Starts a handler that sends to two groups. Its result is {@link #COMMITTED} or an SQL state.
   */
  private Future<String> transfer(String from, Callable<?> between, String to) {
    FutureTask<String> handler =
        new FutureTask<>(() -> {
          beginHandler("from-" + from);
          try {
            jdbi.useTransaction(handle -> {
              send(handle, from);
              between.call();
              send(handle, to);
            });
            return COMMITTED;
          } catch (SQLException failure) {
            return failure.getSQLState();
          }
        });
    new Thread(handler).start();
    return handler;
  }

  private void send(Handle transaction, String group) throws SQLException {
    outbox.send(transaction.getConnection(), "events", group, "paid", "{}");
  }

  private long handle(String incomingId, String body) throws SQLException {
    return jdbi.inTransaction(
        handle -> outbox.send(handle.getConnection(), causedBy(incomingId, body)));
  }

  private static OutboxMessage causedBy(String incomingId, String body) {
    beginHandler(incomingId);
    return OutboxMessage.builder("events", "A", "paid", body.getBytes(UTF_8)).build();
  }

  private static void beginHandler(String incomingId) {
    EventIds.deriveFrom(new MessageBuilder("g", new DedupKey("shop", incomingId), "t").build(), "");
  }

  private static Connection counting(Connection connection, AtomicInteger statements) {
    return (Connection)
        Proxy.newProxyInstance(
            OutboxSendIT.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (_, method, arguments) -> {
              if (method.getName().endsWith("Statement")) {
                statements.incrementAndGet();
              }
              return method.invoke(connection, arguments);
            });
  }
}
