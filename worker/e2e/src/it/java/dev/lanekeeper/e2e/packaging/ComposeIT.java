package dev.lanekeeper.e2e.packaging;

import static dev.lanekeeper.e2e.packaging.Containers.TIMEOUT;
import static dev.lanekeeper.e2e.packaging.Containers.docker;
import static dev.lanekeeper.e2e.packaging.Containers.get;
import static dev.lanekeeper.e2e.packaging.Containers.readable;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.DockerImages;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.worker.console.FormClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code ops/compose.yaml} without Grafana, as a project with volumes of its own. */
@Tag("long")
@Isolated("the file publishes fixed ports")
class ComposeIT {
  private static final String[] UP = {
    "up", "--build", "--detach", "worker-1", "worker-2", "console", "prometheus"
  };
  private static final String BALANCES =
      "select order_id || '=' || round(balance, 2) from ledger_order";

  private final String project = "lanekeeper-" + UUID.randomUUID();
  private final TestLedger ledger = TestLedger.interleaved(20, 5, 1);

  @TempDir Path folder = Path.of("");

  @Test
  void installationBooksALedgerOnceAcrossARestart() throws Exception {
    Containers.assumeBaseImages();
    DockerImages.reasonToSkip("prom/prometheus:v3.5.0").ifPresent(Assumptions::abort);
    Path password =
        readable(Files.writeString(folder.resolve("password"), UUID.randomUUID().toString()));
    Files.writeString(folder.resolve("env"), "DB_PASSWORD_FILE=" + password);

    try {
      startAndReplay("applied");
      compose("down");
      startAndReplay("duplicate");
    } catch (Exception | AssertionError failure) {
      failure.addSuppressed(new AssertionError(compose("logs", "--tail=20")));
      throw failure;
    } finally {
      compose("down", "--volumes");
    }
  }

  private void startAndReplay(String fate) throws Exception {
    compose(UP);
    awaitInPrometheus("sum(up) == 2");

    Path file = ledger.write(folder.resolve(fate + ".csv"));
    try (JavaProcess tool =
        JavaProcess.start(
            folder,
            Map.of(),
            List.of("-jar", Jars.producerTool().toString(), "replay", file.toString()))) {
      assertThat(tool.await(TIMEOUT).exitCode()).as(tool::stderr).isZero();
    }

    // A broker that is stopped can forget acknowledgements, which causes further duplicates.
    awaitInPrometheus(
        "sum(lanekeeper_messages_total{fate='%s'}) >= %d".formatted(fate, ledger.size()));
    assertThat(
            compose(
                    "exec",
                    "-T",
                    "postgres",
                    "psql",
                    "-U",
                    "lanekeeper",
                    "-Atc",
                    BALANCES,
                    "orders")
                .lines())
        .containsExactlyInAnyOrderElementsOf(
            ledger.balances().entrySet().stream().map(Object::toString).toList());
    FormClient console = new FormClient("http://127.0.0.1:9465/");
    assertThat(console.get("")).doesNotContain("ledger-worker");
    console.signIn(compose("logs", "console").replaceFirst("(?s).*sign-in#(\\S+).*", "$1"));
    assertThat(console.get("")).contains("ledger-worker");
  }

  private static void awaitInPrometheus(String condition) {
    String query = "/api/v1/query?query=" + URLEncoder.encode(condition, UTF_8);
    await(condition)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> !JsonMapper.shared().readTree(get(9090, query)).at("/data/result").isEmpty());
  }

  private String compose(String... arguments) throws IOException, InterruptedException {
    Stream<String> command =
        Stream.of(
            "compose",
            "--file=ops/compose.yaml",
            "--project-name=" + project,
            "--env-file=" + folder.resolve("env"));
    return docker(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
  }
}
