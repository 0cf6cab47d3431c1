package dev.lanekeeper.core.schema;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The second host of a URL may be a replica that accepts writes, so the first must be down. */
class HostOrderIT {
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(5);

  private final URI server =
      URI.create(TestDatabases.newUrl(DatabaseProduct.MARIADB).substring("jdbc:".length()));

  @AutoClose private final FaultProxy first = FaultProxy.forwardingTo(server.getAuthority());
  @AutoClose private final FaultProxy second = FaultProxy.forwardingTo(server.getAuthority());

  @ParameterizedTest
  @ValueSource(strings = {"", "sequential:", "loadbalance:", "replication:"})
  void brokenConnectionLeavesLoginsAtTheFirstHost(String mode) throws SQLException {
    try (Database database = open(mode, first.endpoints())) {
      try (Connection broken = TestDatabases.besidePool(database);
          Statement statement = broken.createStatement()) {
        first.cut();
        assertThatThrownBy(() -> statement.execute("select 1")).isInstanceOf(SQLException.class);
        assertThat(broken.isClosed()).isTrue();
      }

      TestDatabases.besidePool(database).close();

      assertThat(second.connections()).isZero();
    }
  }

  @Test
  void silentFirstHostDelaysOnlyOneLoginAndIsUsedAgainWhenItAnswers() throws SQLException {
    first.set(FaultProxy.Fault.STALLED);
    try (Database database = open("sequential:", first.endpoints())) {
      long start = System.nanoTime();
      TestDatabases.besidePool(database).close();
      TestDatabases.besidePool(database).close();
      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .isLessThan(LOGIN_TIMEOUT.multipliedBy(2));

      first.set(FaultProxy.Fault.NONE);

      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> {
            int before = second.connections();
            TestDatabases.besidePool(database).close();
            assertThat(second.connections()).isEqualTo(before);
          });
    }
  }

  @Test
  void firstHostAtItsLimitOfConnectionsIsNotLeft() throws IOException {
    try (var full = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofPlatform().daemon().start(new FutureTask<>(() -> refuseLogins(full)));

      assertThatThrownBy(() -> open("sequential:", "127.0.0.1:" + full.getLocalPort()).close())
          .hasMessageContaining("Too many connections");
    }
  }

  /** Answers with the error packet of ER_CON_COUNT_ERROR, until the socket is closed. */
  private static boolean refuseLogins(ServerSocket listening) throws IOException {
    byte[] text = "#08004Too many connections".getBytes(US_ASCII);
    ByteBuffer packet = ByteBuffer.allocate(7 + text.length).order(ByteOrder.LITTLE_ENDIAN);
    packet.putInt(3 + text.length).put((byte) 0xff).putShort((short) 1040).put(text);
    while (!listening.isClosed()) {
      try (Socket client = listening.accept()) {
        client.getOutputStream().write(packet.array());
      }
    }
    return true;
  }

  private Database open(String mode, String firstHost) {
    String url =
        "jdbc:mariadb:%s//%s,%s%s?%s"
            .formatted(mode, firstHost, second.endpoints(), server.getPath(), server.getRawQuery());
    return Database.open(TestDatabases.settings(url, 1));
  }
}
