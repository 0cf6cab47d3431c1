package dev.lanekeeper.core.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.Tls;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemotingConnectionTest {
  @Test
  void responseWithATruncatedBodyIsRefused() throws IOException {
    byte[] header = "{\"code\":0}".getBytes(UTF_8);
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        RemotingConnection connection =
            new RemotingConnection(
                new Endpoints.Address(
                    server.getInetAddress().getHostAddress(), server.getLocalPort()),
                Duration.ofSeconds(30),
                Tls.OFF,
                (fields, body) -> fields);
        Socket accepted = server.accept()) {
      DataOutputStream response = new DataOutputStream(accepted.getOutputStream());
      response.writeInt(Integer.BYTES + header.length + 100);
      response.writeInt(header.length);
      response.write(header);
      accepted.shutdownOutput();

      assertThatThrownBy(() -> connection.request(1, Map.of()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("middle of a response");
    }
  }
}
