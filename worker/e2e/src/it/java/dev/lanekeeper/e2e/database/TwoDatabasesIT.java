package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.MariaDbProcess;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** On MariaDB and MySQL, {@code --schema} is a second database, which a backup must include. */
@ExtendWith(BrokerExtension.class)
class TwoDatabasesIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String NAME = "two-databases";
  private static final String SCHEMA = "--schema=lanekeeper";
  private static final Pattern DUMP = Pattern.compile("mariadb-dump .*");

  private final MariaDbProcess server =
      MariaDbProcess.launch("--innodb-flush-log-at-trx-commit=0", "--innodb-log-file-size=16M");
  private final LedgerDatabase database =
      new LedgerDatabase(server.url("shop") + "&createDatabaseIfNotExist=true");
  private final TestBroker broker;
  private final Path folder;
  @AutoClose private final PlainStream stream;

  TwoDatabasesIT(TestBroker broker, @TempDir Path folder) throws Exception {
    this.broker = broker;
    this.folder = folder;
    this.stream = new PlainStream(folder, broker, NAME, 1, database);
  }

  @AfterEach
  void stopServer() throws IOException {
    server.kill();
  }

  @Incident("the-database-was-restored")
  @Test
  void backupWithTheCommandOfDoctorLosesNothingAfterARewind() throws Exception {
    applyAndStop(60);
    String report =
        operate(
            "doctor",
            "--handler=ledger",
            "--dedup-key=key",
            "--backed-up-together",
            "--endpoints=" + broker.endpoints());
    String command = DUMP.matcher(report).results().findFirst().orElseThrow().group();
    assertThat(Files.readString(Checkout.ROOT.resolve("worker/docs/databases.md")))
        .contains(command);
    runClient(command + " --result-file=backup.sql");
    applyAndStop(40);

    runClient("mariadb", "--execute=source backup.sql");
    assertThat(stream.pending()).isEqualTo(40);
    operate("rewind", "--to-restore", "--name-server=" + broker.nameServer(), "--reason=restore");

    applyAndStop(0);
  }

  private void applyAndStop(int newMessages) throws InterruptedException {
    try (RunningProgram worker =
        stream.worker(SCHEMA, "--backed-up-together", "--name-server=" + broker.nameServer())) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      IntStream.range(0, newMessages).forEach(i -> stream.send("order-" + i % 3, "finish"));
      stream.awaitApplied();
      await()
          .atMost(TIMEOUT)
          .until(() -> !database.query("select 1 from lanekeeper.queue_checkpoint").isEmpty());
      worker.terminate();
      assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isZero();
    }
  }

  private String operate(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add(SCHEMA);
    ProgramResult result = stream.programs().operate(database, all.toArray(String[]::new));
    assertThat(result.exitCode()).as(result.toString()).isZero();
    return result.stdout();
  }

  private void runClient(String command, String... more) throws IOException, InterruptedException {
    List<String> words = List.of(command.split(" ", -1));
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--no-defaults",
                "--skip-ssl",
                "--user=root",
                "--host=127.0.0.1",
                "--port=" + server.getConfiguration().getPort()));
    arguments.addAll(words.subList(1, words.size()));
    arguments.addAll(List.of(more));
    Tool.at(MariaDbProcess.client().resolveSibling(words.get(0)))
        .run(folder, arguments.toArray(String[]::new));
  }
}
