package dev.lanekeeper.core.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.testing.TestOptions;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the frames of the protocol, with seeded random content. */
class RemotingConnectionTest {
  private static final int ROUNDS = 200;

  private final Random random = new Random(TestOptions.seed(1));

  @AutoClose
  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

  RemotingConnectionTest() throws IOException {}

  @Test
  void responseWithATruncatedBodyIsRefused() {
    byte[] frame = frame(Map.of("code", 0), new byte[100]);

    assertThatThrownBy(() -> receive(Arrays.copyOf(frame, frame.length - 100)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("middle of a response");
  }

  @Test
  void requestsAndResponsesOfOneConnectionKeepTheirContent() throws IOException {
    try (RemotingConnection connection = connect();
        Socket accepted = server.accept()) {
      DataInputStream requests = new DataInputStream(accepted.getInputStream());
      for (int code = 0; code < ROUNDS; code++) {
        String text = text();
        byte[] body = bytes();
        accepted.getOutputStream().write(frame(Map.of("code", code, "remark", text), body));

        RemotingConnection.Response response =
            connection.request(code, Map.of("topic", text), body);

        assertThat(response.code()).isEqualTo(code);
        assertThat(response.remark()).isEqualTo(text);
        assertThat(response.body()).isEqualTo(body);
        int length = requests.readInt() - Integer.BYTES;
        int headerLength = requests.readInt();
        JsonNode header = JsonMapper.shared().readTree(requests.readNBytes(headerLength));
        assertThat(header.path("code").asInt()).isEqualTo(code);
        assertThat(header.at("/extFields/topic").asString()).isEqualTo(text);
        assertThat(requests.readNBytes(length - headerLength)).isEqualTo(body);
      }
    }
  }

  @Test
  void frameThatIsCutAnywhereIsRefused() {
    for (int i = 0; i < ROUNDS; i++) {
      byte[] frame = frame(Map.of("code", 0, "remark", text()), bytes());

      assertThatIOException()
          .isThrownBy(() -> receive(Arrays.copyOf(frame, random.nextInt(frame.length))));
    }
  }

  /** Code 0 means success, so no damage may turn an error into it. */
  @Test
  void damagedErrorIsNeverTakenForASuccess() {
    for (int i = 0; i < ROUNDS; i++) {
      byte[] frame = frame(Map.of("code", 17), new byte[0]);
      frame[random.nextInt(frame.length)] = (byte) random.nextInt(256);
      try {
        assertThat(receive(frame).code()).isNotZero();
      } catch (IOException refused) {
        assertThat(refused).isNotInstanceOf(SocketTimeoutException.class);
      }
    }
  }

  /** Makes a request to a server that sends these bytes and nothing more. */
  private RemotingConnection.Response receive(byte[] bytes) throws IOException {
    try (RemotingConnection connection = connect();
        Socket accepted = server.accept()) {
      accepted.getOutputStream().write(bytes);
      accepted.shutdownOutput();
      return connection.request(1, Map.of());
    }
  }

  private RemotingConnection connect() throws IOException {
    return new RemotingConnection(
        new Endpoints.Address(server.getInetAddress().getHostAddress(), server.getLocalPort()),
        Duration.ofSeconds(30),
        Tls.OFF,
        (fields, _) -> fields);
  }

  private static byte[] frame(Map<String, Object> fields, byte[] body) {
    byte[] header = JsonMapper.shared().writeValueAsBytes(fields);
    int length = Integer.BYTES + header.length + body.length;
    return ByteBuffer.allocate(Integer.BYTES + length)
        .putInt(length)
        .putInt(header.length)
        .put(header)
        .put(body)
        .array();
  }

  private String text() {
    return new String(bytes(), UTF_8);
  }

  private byte[] bytes() {
    byte[] bytes = new byte[random.nextInt(300)];
    random.nextBytes(bytes);
    return bytes;
  }
}
