package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestLedger;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that startup errors are reported in one line, with a documented exit code. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class StartupErrorsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir Path folder = Path.of("");

  @Test
  void unknownTopicIsReported(TestBroker broker) throws InterruptedException {
    broker.createGroup("errors", true);
    Programs programs = new Programs(folder, broker, "no-such-topic", "errors");

    assertOneLineError(
        programs.run(new LedgerDatabase(DatabaseProduct.H2, folder)),
        69,
        "topic 'no-such-topic' does not exist",
        "mqadmin updateTopic");
    Path ledger = TestLedger.interleaved(1, 1, 1).write(folder.resolve("ledger.csv"));
    assertOneLineError(
        programs.replay(ledger.toString()), 69, "topic 'no-such-topic' does not exist");
  }

  @Test
  void wrongTopicTypeIsReported(TestBroker broker) throws InterruptedException {
    broker.createNormalTopic("normal-topic");
    Path ledger = TestLedger.interleaved(1, 1, 1).write(folder.resolve("ledger.csv"));

    assertOneLineError(
        new Programs(folder, broker, "normal-topic", "errors").replay(ledger.toString()),
        78,
        "topic 'normal-topic' does not take FIFO messages",
        "-t NEW_TOPIC -r 16 -w 16 -a +message.type=FIFO");
  }

  /** An unavailable broker looks the same as a missing group, so the worker waits for a while. */
  @Test
  void workerWaitsForAnUnknownConsumerGroup(TestBroker broker) throws InterruptedException {
    broker.createTopic("errors-topic", 1);

    try (RunningProgram worker =
        new Programs(folder, broker, "errors-topic", "late-group")
            .worker(new LedgerDatabase(DatabaseProduct.H2, folder))) {
      worker.awaitLog(
          TIMEOUT, "consumer group 'late-group' does not exist", "mqadmin updateSubGroup");
      broker.createGroup("late-group", true);
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
    }
  }

  /** Uses a separate process, so that standard error includes any output of libraries. */
  @Test
  void unreachableBrokerIsReported() throws IOException, InterruptedException {
    try (ClosedPort closedPort = new ClosedPort()) {
      assertOneLineError(
          packagedWorker("--endpoints", closedPort.address(), "--http-port", "0"),
          69,
          "no RocketMQ proxy at " + closedPort.address());
    }
  }

  /** Uses a separate process, so that standard error includes any output of libraries. */
  @Test
  void unreachableDatabaseIsReported(TestBroker broker) throws IOException, InterruptedException {
    try (ClosedPort closedPort = new ClosedPort()) {
      String url = "jdbc:postgresql://" + closedPort.address() + "/orders";
      assertOneLineError(
          packagedWorker("--db", url, "--endpoints", broker.endpoints()),
          69,
          "the database jdbc:postgresql://127.0.0.1:",
          "is it running?");
    }
  }

  /**
   * H2 cannot open such a path. In such a working directory, it would create the file elsewhere.
   */
  @Test
  void databasePathThatTheLocaleCannotRepresentIsRejected()
      throws IOException, InterruptedException {
    assumeThat(System.getProperty("sun.jnu.encoding")).isEqualTo("UTF-8");
    Path cafe = Files.createDirectory(folder.resolve("caf\u00e9"));
    for (String url : List.of("jdbc:h2:file:" + cafe.resolve("data"), "jdbc:h2:file:./data")) {
      List<String> migrate = List.of("-jar", Jars.worker().toString(), "migrate", "--db", url);
      try (JavaProcess worker = JavaProcess.start(cafe, Map.of("LC_ALL", "C"), migrate)) {
        assertOneLineError(
            worker.await(TIMEOUT), 78, "this locale cannot represent", "LC_ALL=C.UTF-8");
      }
      try (JavaProcess worker = JavaProcess.start(cafe, Map.of("LC_ALL", "C.UTF-8"), migrate)) {
        assertThat(worker.await(TIMEOUT).exitCode()).isZero();
      }
    }
  }

  @Test
  void outdatedSchemaIsReported(TestBroker broker) {
    assertOneLineError(
        worker(broker, "--db", TestDatabases.newUrl(DatabaseProduct.POSTGRESQL)),
        78,
        "the schema lacks",
        "worker.jar migrate");
  }

  /** The systemd unit takes 78 as final. */
  @ParameterizedTest
  @CsvSource({"true, enforce", "true, off", "false, enforce"})
  void readOnlyDatabaseIsUnavailableAndNoErrorOfTheSettings(
      boolean isMigrated, String preflight, TestBroker broker) {
    String name = "read-only-" + UUID.randomUUID();
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    LedgerDatabase database =
        isMigrated
            ? new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder)
            : LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    database.execute(
        "alter database "
            + database.query("select current_database()").get(0)
            + " set default_transaction_read_only = on");
    assertOneLineError(
        new Programs(folder, broker, name, name).run(database, "--preflight=" + preflight),
        69,
        "read-only");
  }

  @Test
  void unparsableLedgerLineIsReported(TestBroker broker) throws IOException, InterruptedException {
    Path ledger =
        Files.writeString(
            folder.resolve("ledger.csv"),
            """
            op,order_id,txn_id,seq,amount,currency,occurred_at,note,last
            create,A,t1,1,10.00,EUR,2026-11-30T08:00:00Z,,
            add,A,t2,2,"1,5",EUR,2026-11-30T08:00:00Z,,
            """);

    ProgramResult result =
        new Programs(folder, broker, "unused", "unused").replay(ledger.toString());
    assertOneLineError(result, 65, "ledger.csv: line 3: amount \"1,5\": decimal comma");
  }

  @Test
  void occupiedPortIsReported(TestBroker broker) throws IOException {
    try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = String.valueOf(occupied.getLocalPort());
      String url = new LedgerDatabase(DatabaseProduct.H2, folder).url();
      assertOneLineError(
          worker(broker, "--preflight", "off", "--http-port", port, "--db", url),
          69,
          "port " + port,
          "--http-port");
    }
  }

  @Test
  void secondProcessOnTheSameEmbeddedDatabaseIsRejected(TestBroker broker)
      throws InterruptedException {
    broker.createTopic("errors-h2", 1);
    broker.createGroup("errors-h2", true);
    Programs programs = new Programs(folder, broker, "errors-h2", "errors-h2");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);

    try (JavaProcess first = programs.workerProcess(database, JavaProcess.JSON_LOG)) {
      first.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      assertOneLineError(programs.run(database), 69, "is open in another process");
      assertThat(first.isAlive()).isTrue();
    }
  }

  @Test
  void stackTraceIsShownOnDemand(TestBroker broker) throws IOException {
    try (ClosedPort closedPort = new ClosedPort()) {
      String url = "jdbc:postgresql://" + closedPort.address() + "/orders";
      assertThat(worker(broker, "--verbose", "--db", url).stderr()).contains("\tat ");
    }
  }

  private static ProgramResult worker(TestBroker broker, String... arguments) {
    List<String> all = new ArrayList<>(List.of("run", "--endpoints", broker.endpoints()));
    all.addAll(List.of(arguments));
    return InProcessCommands.worker(all);
  }

  private ProgramResult packagedWorker(String... arguments) throws InterruptedException {
    List<String> all = new ArrayList<>(List.of("-jar", Jars.worker().toString(), "run"));
    all.addAll(List.of(arguments));
    return JavaProcess.start(folder, Map.of(), all).await(TIMEOUT);
  }

  private static void assertOneLineError(ProgramResult result, int exitCode, String... parts) {
    assertThat(result.exitCode()).as(result.stderr()).isEqualTo(exitCode);
    assertThat(result.stderr().lines().filter(line -> line.startsWith("error: ")))
        .as(result.stderr())
        .hasSize(1)
        .allSatisfy(line -> assertThat(line).contains(parts));
    assertThat(result.stderr()).doesNotContain("\tat ").doesNotContain("Exception");
  }
}
