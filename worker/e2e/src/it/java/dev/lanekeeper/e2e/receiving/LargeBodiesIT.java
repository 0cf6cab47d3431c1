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
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table done (number serial, id text)");
    Path handler =
        new HandlerJar(folder)
            .handler("recorder", List.of(WireSender.TYPE), HANDLER)
            .build("recorder.jar");
    List<String> sent = new ArrayList<>();
    try (WireSender sender = new WireSender(broker, name)) {
      for (int n = 0; n < SMALL_MESSAGES + LARGE_MESSAGES; n++) {
        sent.add("m" + n);
        sender.sendLarge("A", "m" + n, n < SMALL_MESSAGES ? 10 : MessageLimits.MAX_BODY_BYTES);
      }
    }

    try (JavaProcess worker =
        new Programs(folder, broker, name, name)
            .with(Map.of("_JAVA_OPTIONS", "-Xmx128m -XX:+ExitOnOutOfMemoryError"))
            .workerProcess(
                database,
                "--mode=" + mode,
                "--handler=recorder",
                "--handlers-path=" + handler,
                "--dedup-key=message-id",
                "--inbox-body=hash")) {
      await()
          .atMost(TIMEOUT)
          .until(() -> !worker.isAlive() || applied(database).size() >= sent.size());

      assertThat(applied(database)).as(worker.stderr()).isEqualTo(sent);
    }
  }

  /** Parsing the second body needs over 200 MB, although it is within the limit. */
  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#modes")
  void bodiesThatExceedTheLimitOrTheHeapParkOnlyTheirGroups(
      String mode, TestBroker broker, @TempDir Path folder) throws Exception {
    String name = "huge-bodies-" + mode;
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table done (number serial, id text)");
    Path handler =
        new HandlerJar(folder)
            .handler("recorder", List.of(WireSender.TYPE), HANDLER)
            .build("recorder.jar");
    try (WireSender sender = new WireSender(broker, name)) {
      sender.sendLarge("A", "above-limit", 300_000_000);
      sender.sendRepeated("B", "above-heap", "[", "{},", 3_000_000);
      sender.send("C", "small");
    }
    Programs programs =
        new Programs(folder, broker, name, name)
            .with(Map.of("_JAVA_OPTIONS", "-Xmx128m -XX:+ExitOnOutOfMemoryError"));

    int starts = 0;
    while (applied(database).isEmpty()) {
      assertThat(++starts).isLessThanOrEqualTo(3);
      try (JavaProcess worker =
          programs.workerProcess(
              database,
              "--mode=" + mode,
              "--handler=recorder",
              "--handlers-path=" + handler,
              "--dedup-key=message-id",
              "--max-attempts=1")) {
        await()
            .atMost(TIMEOUT)
            .until(() ->
                !worker.isAlive()
                    || (!applied(database).isEmpty() && errors(database).size() == 2));
      }
    }

    assertThat(applied(database)).containsExactly("small");
    assertThat(errors(database))
        .satisfiesExactly(
            error -> assertThat(error).contains("larger than --max-body-mib"),
            error -> assertThat(error).contains("raise the heap"));
  }

  private static List<String> errors(LedgerDatabase database) {
    return database.query("select last_error from held_message order by message_group");
  }

  private static List<String> applied(LedgerDatabase database) {
    return database.query("select id from done order by number");
  }
}
