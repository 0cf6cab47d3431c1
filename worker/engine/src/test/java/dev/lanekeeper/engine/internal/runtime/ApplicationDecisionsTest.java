package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.LanekeeperException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationDecisionsTest {
  /** Without TLS, finding the decisions contacts no server. */
  private final ApplicationDecisions.Part remote =
      new ApplicationDecisions.Part(
          new ConsumerSettings(Map.of()),
          new ApplicationHost(new JdbcDataSource()),
          Optional.of(
              BrokerConnection.of(
                  ClientConfiguration.newBuilder()
                      .setEndpoints("proxy.example:8081")
                      .enableSsl(false)
                      .build())));

  @Test
  void consumersOfARemoteProxyAskOnceForANameServer() {
    ApplicationDecisions decisions =
        new ApplicationDecisions(
            List.of(remote, remote), Optional.empty(), ApplicationDecisions.JAVA);

    assertThatThrownBy(() -> decisions.requireNone(SessionMark.random()))
        .hasMessageContainingAll(
            "1 decision", "cannot notice", "builder.set(\"name-server\", \"none\")");
  }

  @Test
  void relayNeedsNoNameServer() {
    ApplicationDecisions decisions =
        new ApplicationDecisions(List.of(), Optional.of(remote), ApplicationDecisions.JAVA);

    assertThatCode(() -> decisions.requireNone(SessionMark.random())).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"false, clientBuilder.enableSsl(false)", "true, lanekeeper.tls=false"})
  void startOfASenderAsksInItsOwnSpelling(boolean hasProperties, String line) throws IOException {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> answerInClearText(proxy));
      Lanekeeper.Builder builder =
          Lanekeeper.builder(new JdbcDataSource())
              .broker(
                  ClientConfiguration.newBuilder()
                      .setEndpoints("127.0.0.1:" + proxy.getLocalPort())
                      .addClientProperty("lanekeeper.tls-verify", "true")
                      .build())
              .connectInBackground(true)
              .relay();
      if (hasProperties) {
        builder.settingNames(name -> "lanekeeper." + name);
      }

      assertThatThrownBy(builder.build()::start)
          .isInstanceOf(LanekeeperException.class)
          .hasMessageEndingWith(line);
    }
  }

  private static void answerInClearText(ServerSocket proxy) {
    try (Socket client = proxy.accept()) {
      client.getOutputStream().write(new byte[9]);
      client.getInputStream().readAllBytes();
    } catch (IOException _) {
      // The client has refused the server.
    }
  }
}
