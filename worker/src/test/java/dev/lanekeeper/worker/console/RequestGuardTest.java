package dev.lanekeeper.worker.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.javalin.Javalin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names under which a console answers. The test's own server listens only on loopback. */
class RequestGuardTest {
  private static final String LOOPBACK = "127.0.0.1";

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0, http://127.0.0.1:9465, other.example:9465, 403",
    "0.0.0.0, http://LOCALHOST:9465, 127.0.0.1.other.example, 403",
    "0.0.0.0, http://[::1]:9465, cafe.de, 403",
    "0.0.0.0, http://127.0.0.1:9465, localhost:8000, 200",
    "0.0.0.0, http://127.0.0.1:9465, 192.0.2.7:9465, 200",
    "0.0.0.0, http://127.0.0.1:9465, [2001:db8::7]:9465, 200",
    "0.0.0.0, https://ops.example, console:9465, 200",
    "0.0.0.0, , console:9465, 200",
    "127.0.0.1, https://ops.example, ops.example, 200",
    "127.0.0.1, , 192.0.2.7, 403"
  })
  void foreignNameIsRefusedIfOperatorsUseALoopbackAddress(
      String httpHost, @Nullable URI publicUrl, String hostHeader, int status) throws IOException {
    RequestGuard guard =
        new RequestGuard(
            new ConsoleSettings(
                "shop",
                false,
                httpHost,
                0,
                Optional.ofNullable(publicUrl),
                false,
                Optional.empty()),
            new UserSessions(Optional.empty()));
    Javalin server =
        Javalin.create(config -> config.routes.get("/", guard::check)).start(LOOPBACK, 0);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      String request = "GET / HTTP/1.1\r\nHost: " + hostHeader + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));

      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 " + status);
    } finally {
      server.stop();
    }
  }
}
