package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.engine.LanekeeperException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** A service whose proxy has no TLS, and whose tables are in a second database of MariaDB. */
class OpenDecisionsIT {
  @LaneListener(topic = "shop", consumerGroup = "points")
  static class Points {
    @LaneHandler
    void on() {}
  }

  @Test
  void oneErrorListsAllDecisionsAsProperties() throws IOException {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> answerInClearText(proxy));
      SpringApplicationBuilder service =
          TestApplications.withoutJpa(Points.class)
              .properties(
                  "spring.datasource.url=" + TestApplications.newMariaDbUrl(),
                  "lanekeeper.schema=lanekeeper",
                  "lanekeeper.endpoints=127.0.0.1:" + proxy.getLocalPort(),
                  "lanekeeper.tls-verify=true");

      assertThatThrownBy(() -> service.run("--lanekeeper.auto-startup=true").close())
          .isInstanceOf(LanekeeperException.class)
          .hasMessageContainingAll(
              "2 decisions are open",
              "\n    lanekeeper.tls=false",
              "\n    lanekeeper.backed-up-together=true");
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
