package dev.lanekeeper.engine.internal.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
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
  private final int expectedStatements;
  private final Jdbi jdbi;
  private final Outbox outbox;
  @AutoClose private final ApplicationPool pool;

  /**
   * @param database a product, or in lower case the driver for a MySQL server
   */
  OutboxSendIT(String database, int expectedStatements) throws Exception {
    String url =
        Character.isLowerCase(database.charAt(0))
            ? MySqlServer.shared()
                    .url(database, "send_" + UUID.randomUUID().toString().substring(0, 8))
                + "&createDatabaseIfNotExist=true"
            : TestDatabases.newUrl(DatabaseProduct.valueOf(database));
    this.expectedStatements = expectedStatements;
    this.pool = ApplicationPool.open(ApplicationPool.Kind.DRUID_WITH_WALL, url, 4);
    this.jdbi = Jdbi.create(pool.dataSource());
    try (Lanekeeper keeper = Lanekeeper.builder(pool.dataSource()).localDelivery(true).build()) {
      keeper.migrate();
      this.outbox = keeper.outbox();
    }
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

  private long handle(String incomingId, String body) throws SQLException {
    return jdbi.inTransaction(
        handle -> outbox.send(handle.getConnection(), causedBy(incomingId, body)));
  }

  private static OutboxMessage causedBy(String incomingId, String body) {
    EventIds.deriveFrom(new MessageBuilder("g", new DedupKey("shop", incomingId), "t").build(), "");
    return OutboxMessage.builder("events", "A", "paid", body.getBytes(UTF_8)).build();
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
