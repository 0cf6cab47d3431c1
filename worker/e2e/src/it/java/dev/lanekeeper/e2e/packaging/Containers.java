package dev.lanekeeper.e2e.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.ContainerTestBroker;
import dev.lanekeeper.testing.DockerImages;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;

/** What the tests of our images share. */
final class Containers {
  static final String POSTGRES = "postgres:17";
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  private Containers() {}

  /** Aborts the test unless Docker has our base images, RocketMQ and PostgreSQL. */
  static void assumeBaseImages() {
    ContainerTestBroker.reasonToSkip()
        .or(() ->
            DockerImages.reasonToSkip(
                "eclipse-temurin:25-jdk-noble", "eclipse-temurin:25-jre-noble", POSTGRES))
        .ifPresent(Assumptions::abort);
  }

  /** Runs Docker's command in the project's root. Testcontainers cannot build with BuildKit. */
  static String docker(String... arguments) throws IOException, InterruptedException {
    return Tool.onThePath("docker", "docker.io").run(Checkout.ROOT, arguments);
  }

  /** Lets the users of containers read a file. */
  static Path readable(Path file) throws IOException {
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
  }

  /** Returns the body of a page at a published port. */
  static String get(int port, String path) throws IOException {
    try (InputStream body = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }
}
