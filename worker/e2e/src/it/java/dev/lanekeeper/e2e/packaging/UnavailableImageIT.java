package dev.lanekeeper.e2e.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lanekeeper.testing.ContainerTestBroker;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.ProgramResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The README's test command survives a Docker engine that cannot pull images. */
class UnavailableImageIT {
  private static final String ENGINE =
      """
      {"OSType": "linux", "MemTotal": 1, "Version": "28.0.0", "ApiVersion": "1.48"}
      """;

  /** Runs in a process of its own, because Testcontainers chooses one engine for each JVM. */
  public static void main(String[] arguments) {
    System.out.println("reason: " + ContainerTestBroker.reasonToSkip().orElse("none"));
    System.exit(0);
  }

  /** An engine that cannot reach its registry answers 500, and Testcontainers tries again. */
  @ParameterizedTest
  @CsvSource({"404, access denied", "500, cannot reach"})
  void failedPullIsAReasonToSkip(int status, String reason, @TempDir Path folder) throws Exception {
    HttpServer docker =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    docker.createContext("/", exchange -> answer(exchange, status));
    docker.start();
    try (JavaProcess test =
        JavaProcess.start(
            folder,
            Map.of(
                "DOCKER_HOST",
                "tcp://127.0.0.1:" + docker.getAddress().getPort(),
                "DOCKER_CONFIG",
                folder.toString(),
                "TESTCONTAINERS_PULL_TIMEOUT",
                status == 500 ? "1" : "120"),
            List.of(
                "-Duser.home=" + folder,
                "-Dlanekeeper.image.rocketmq=apache/rocketmq:0",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName()))) {
      ProgramResult result = test.await(Duration.ofMinutes(2));

      assertThat(result.stdout())
          .as(result::stderr)
          .containsPattern("reason: Docker cannot pull .*rocketmq:0.*" + reason);
    } finally {
      docker.stop(0);
    }
  }

  private static void answer(HttpExchange exchange, int pullStatus) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (path.matches(".*/(images|containers)/json")) {
      respond(exchange, 200, "[]");
    } else if (path.contains("/images/")) {
      respond(exchange, path.endsWith("/create") ? pullStatus : 404, "pull access denied");
    } else {
      respond(exchange, 200, ENGINE);
    }
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
