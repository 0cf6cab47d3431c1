package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.send.MessageLimits;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.WireSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The packaged worker gets compressed bodies of the largest default size, of which one response can
 * hold more than its heap. The heap is smaller than that of the Kubernetes manifests.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class LargeBodiesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int SMALL_MESSAGES = 63; // Simple mode then requests 32 at once.
  private static final int LARGE_MESSAGES = 24;
  private static final String HANDLER =
      """
      handle.execute("insert into done (id) values (?)", message.dedupKey().id());
      return java.util.Optional.empty();
      """;

  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#modes")
  void largeBodiesAfterSmallOnesAreAppliedInOrder(
      String mode, TestBroker broker, @TempDir Path folder) throws Exception {
    String name = "large-bodies-" + mode;
    LedgerDatabase database = newDatabase(folder);
    List<String> sent = new ArrayList<>();
    try (WireSender sender = newTopic(broker, name)) {
      for (int n = 0; n < SMALL_MESSAGES + LARGE_MESSAGES; n++) {
        sent.add("m" + n);
        sender.sendLarge("A", "m" + n, n < SMALL_MESSAGES ? 10 : MessageLimits.MAX_BODY_BYTES);
      }
    }

    try (JavaProcess worker =
        start(
            new Programs(folder, broker, name, name),
            database,
            mode,
            newHandler(folder),
            "--inbox-body=hash")) {
      await()
          .atMost(TIMEOUT)
          .until(() -> !worker.isAlive() || applied(database).size() >= sent.size());

      assertThat(applied(database)).as(worker.stderr()).isEqualTo(sent);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#modes")
  void bodyAboveTheLimitParksOnlyItsGroup(String mode, TestBroker broker, @TempDir Path folder)
      throws Exception {
    String name = "above-limit-" + mode;
    try (WireSender sender = newTopic(broker, name)) {
      sender.sendLarge("A", "huge", 300_000_000);
      sender.send("B", "small");
    }

    assertParksOneMessage(name, mode, broker, folder, 1, "larger than --max-body-mib");
  }

  /** Parsing this body of 9 MB needs over 200 MB. The first crash uses no attempt. */
  @Tag("long")
  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#modes")
  void bodyThatExhaustsTheHeapUsesItsAttempts(String mode, TestBroker broker, @TempDir Path folder)
      throws Exception {
    String name = "above-heap-" + mode;
    try (WireSender sender = newTopic(broker, name)) {
      sender.sendRepeated("A", "huge", "[", "{},", 3_000_000);
      sender.send("B", "small");
    }

    assertParksOneMessage(name, mode, broker, folder, 3, "raise the heap");
  }

  private static void assertParksOneMessage(
      String name, String mode, TestBroker broker, Path folder, int starts, String reason)
      throws Exception {
    LedgerDatabase database = newDatabase(folder);
    Path handler = newHandler(folder);
    for (int start = 1; start <= starts; start++) {
      try (JavaProcess worker =
          start(
              new Programs(folder, broker, name, name),
              database,
              mode,
              handler,
              "--max-attempts=1")) {
        await()
            .atMost(TIMEOUT)
            .until(() ->
                !worker.isAlive() || (!applied(database).isEmpty() && !errors(database).isEmpty()));
        assertThat(worker.isAlive()).as(worker.stderr()).isEqualTo(start == starts);
      }
    }

    assertThat(applied(database)).containsExactly("small");
    assertThat(errors(database)).singleElement().asString().contains(reason);
  }

  private static WireSender newTopic(TestBroker broker, String name) throws Exception {
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    return new WireSender(broker, name);
  }

  private static LedgerDatabase newDatabase(Path folder) throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table done (number serial, id text)");
    return database;
  }

  private static Path newHandler(Path folder) throws Exception {
    return new HandlerJar(folder)
        .handler("recorder", List.of(WireSender.TYPE), HANDLER)
        .build("recorder.jar");
  }

  private static JavaProcess start(
      Programs programs, LedgerDatabase database, String mode, Path handler, String option)
      throws Exception {
    return programs
        .with(Map.of("_JAVA_OPTIONS", "-Xmx128m -XX:+ExitOnOutOfMemoryError"))
        .workerProcess(
            database,
            "--mode=" + mode,
            "--handler=recorder",
            "--handlers-path=" + handler,
            "--dedup-key=message-id",
            option);
  }

  private static List<String> errors(LedgerDatabase database) {
    return database.query("select last_error from held_message order by message_group");
  }

  private static List<String> applied(LedgerDatabase database) {
    return database.query("select id from done order by number");
  }
}
