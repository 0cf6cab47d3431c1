package dev.lanekeeper.e2e.packaging;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.worker.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pull mode works with the classic client of rocketmq-spring 2.3.0, which an application may have.
 */
@ExtendWith(BrokerExtension.class)
class OldestClassicClientIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder = Path.of("");

  @Test
  void messagesAreAppliedOnceAndInOrder(TestBroker broker) throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    try (PlainStream stream = new PlainStream(folder, broker, "oldest-client", 2, database)) {
      stream.sendMixed(30, new Random(1));

      try (JavaProcess worker =
          stream.workerProcess(
              withOldestClient(), "--mode=pull", "--name-server=" + broker.nameServer())) {
        await().atMost(TIMEOUT).until(() -> !worker.isAlive() || stream.pending() == 0);
        worker.terminate();
        assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isZero();
        assertThat(worker.stderr()).doesNotContain("ERROR", "NoSuchMethodError");
      }
      stream.assertOnceAndInOrder();
    }
  }

  /** Returns a jar that starts the worker with the old client's jars before its own classes. */
  private Path withOldestClient() throws IOException {
    List<Path> client;
    try (Stream<Path> jars = Files.list(Jars.classicClient("5.2.0"))) {
      client = jars.toList();
    }
    assertThat(client).hasSize(3);
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, Main.class.getName());
    attributes.put(
        Attributes.Name.CLASS_PATH,
        Stream.concat(client.stream(), Stream.of(Jars.worker()))
            .map(jar -> jar.toUri().toString())
            .collect(joining(" ")));
    Path launcher = folder.resolve("launcher.jar");
    new JarOutputStream(Files.newOutputStream(launcher), manifest).close();
    return launcher;
  }
}
