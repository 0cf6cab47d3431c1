package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.Terminal;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The README's handler after its first run: on PostgreSQL, in commands, and as a jar. */
@ExtendWith(BrokerExtension.class)
class OneFileHandlerIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Path SAMPLE = Checkout.ROOT.resolve("worker/samples/one-file/Shop.java");

  /** How many threads may come and go with the work of the moment. */
  private static final int THREADS_ON_DEMAND = 16;

  private static final Path HANDLERS = Jars.testClasses().resolve("handlers");

  private final String name = "one-file-" + UUID.randomUUID();
  private final Path folder;
  private final String endpoints;
  private final Programs programs;
  private final LedgerDatabase database;
  @AutoClose private final Sender sender;

  OneFileHandlerIT(TestBroker broker, @TempDir Path folder) throws Exception {
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    this.folder = folder;
    this.endpoints = broker.endpoints();
    this.programs = new Programs(folder, broker, name, name);
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.sender = new Sender(broker.endpoints(), name);
  }

  @Test
  void twoWorkersApplyPlainMessagesAndACommandRedrivesWithACorrectedCopy() throws Exception {
    sender.sendPlain("c-7", "p-1", "{\"amount\": 0.10}");
    sender.sendPlain("c-7", "p-1", "{\"amount\": 0.10}");
    sender.sendPlain("c-7", "p-2", "{\"amount\": 0.20}");
    sender.sendPlain("c-7", "p-3", "{\"sum\": 5}");
    try (RunningProgram first =
            programs.worker(database, "--handler=" + SAMPLE, "--dedup-key=key");
        RunningProgram second =
            programs.worker(database, "--handler=" + SAMPLE, "--dedup-key=key")) {
      first.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      second.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      await()
          .atMost(TIMEOUT)
          .until(() -> database.query("select state from message_group").contains("parked"));
      assertThat(first.count(LogEvent.HANDLERS_DIFFER) + second.count(LogEvent.HANDLERS_DIFFER))
          .isZero();
    }
    assertThat(totals()).containsExactly("0.30");
    assertThat(programs.groups(database, "explain", "c-7"))
        .containsSubsequence(
            "/amount",
            "Event type: plain",
            "UnexpectedBodyException at Shop.handle(Shop.java:9)",
            "handler or its settings may be wrong",
            "skip-head");
    assertThat(programs.groups(database, "list", "--by-error"))
        .contains("\"/amount\"", "(Shop.java:9)");

    Path corrected =
        Files.writeString(
            folder.resolve("Shop.java"), Files.readString(SAMPLE).replace("/amount", "/sum"));
    assertThat(
            programs
                .operate(database, "groups", "redrive", "c-7", "--handler=" + corrected)
                .stderr())
        .contains("this process runs the handler Shop.java@", "the code differs")
        .doesNotContain("settings differ");
    assertThat(totals()).containsExactly("5.30");
  }

  @Test
  void anotherHandlerWaitsAndAnotherBuildIsOnlyReported() throws Exception {
    Path points = HANDLERS.resolve("Points.java");
    Path update =
        Files.writeString(
            folder.resolve("Shop.java"), Files.readString(SAMPLE).replace("/amount", "/sum"));
    String both = "Shop.java@\\w{8} and Shop.java@\\w{8}";
    try (RunningProgram first = programs.worker(database, "--handler=" + SAMPLE)) {
      first.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      doctor(points).assertFinding("warning", "other handlers", "Points.java@", "Shop.java@");
      try (RunningProgram other = programs.worker(database, "--handler=" + points)) {
        other.awaitEvent(TIMEOUT, LogEvent.RULES_DIFFER);
        assertThat(database.query("select name from consumer_handler"))
            .containsExactly("Shop.java");
      }
      try (RunningProgram second = programs.worker(database, "--handler=" + update)) {
        for (RunningProgram worker : List.of(first, second)) {
          worker.awaitEvent(TIMEOUT, LogEvent.HANDLERS_DIFFER);
          assertThat(worker.stderr()).containsPattern(both);
        }
        String digest = first.stderr().replaceFirst("(?s).*, digest (\\w+).*", "$1");
        assertThat(programs.operate(database, "status").stdout())
            .containsPattern(both)
            .contains("  Shop.java@" + digest);
        doctor(SAMPLE).assertFinding("warning", "other handlers", "Shop.java@" + digest);
        assertThat(second.count(LogEvent.RULES_DIFFER)).isZero();
      }
    }
  }

  @Test
  void handlerLogsAsJsonWithItsMessageAndHasTheRootLocale() throws Exception {
    sender.sendPlain("c-7", "p-1", "{}");
    Programs german = programs.with(Map.of("JDK_JAVA_OPTIONS", "-Duser.language=de"));
    ProgramResult result =
        programs.stopAfter(
            1,
            Fate.APPLIED,
            german.workerProcess(
                database,
                "--handler=" + HANDLERS.resolve("Logs.java"),
                "--dedup-key=key",
                JavaProcess.JSON_LOG));
    assertThat(result.stderr().lines().filter(line -> line.contains("MARK")))
        .hasSize(3)
        .allSatisfy(
            line -> assertThat(line).contains("\"message_group\":\"c-7\"", "\"event_id\":\"p-1\""));
    assertThat(result.stdout()).contains("locale= ");
  }

  @Test
  void levelOfOneLoggerOverridesTheLevelForAll() {
    sender.sendPlain("c-7", "p-1", "{}");
    try (RunningProgram worker =
        programs.worker(
            database,
            "--handler=" + HANDLERS.resolve("Logs.java"),
            "--dedup-key=key",
            "--log-level=Logs=info,warn")) {
      worker.awaitLog(TIMEOUT, "Logs: MARK slf4j info c-7 message_group=c-7 event_id=p-1");
      assertThat(worker.stderr()).containsOnlyOnce(" INFO ");
    }
  }

  @Test
  void commandAsksAtATerminalBeforeItRunsTheHandlerWithOtherSettings() throws Exception {
    Tool.onThePath("script", "bsdutils");
    Path key = Files.writeString(folder.resolve("key"), "sesame");
    Path config =
        Files.write(
            folder.resolve("worker.properties"),
            List.of(
                "db=" + database.url(),
                "group=" + name,
                "dedup-key=key",
                "handler=" + Checkout.ROOT.resolve("ops/wallet/Wallet.java"),
                "app.fee=0.25",
                "app.signing-key-file=" + key));
    sender.sendPlain("c-7", "p-1", "gift", "{\"amount\": 5}");
    try (RunningProgram worker = programs.worker(database, "--config=" + config)) {
      worker.awaitEvent(TIMEOUT, LogEvent.GIVEN_UP);
    }
    assertThat(programs.groups(database, "explain", "c-7"))
        .contains("RejectedMessageException at Wallet.handle(Wallet.java:");

    Terminal.Shell declined = redriveAtATerminal("n");
    assertThat(declined.output())
        .containsSubsequence("runs the handler Wallet.java@", "settings differ", "[y/N]")
        .doesNotContain("code differs");
    assertThat(declined.exitCode()).isEqualTo(75);
    assertThat(database.query("select attempts from held_message")).containsExactly("1");
    redriveAtATerminal("y");
    assertThat(database.query("select attempts from held_message")).containsExactly("2");
  }

  private Terminal.Shell redriveAtATerminal(String answer) throws Exception {
    return atATerminal("groups redrive c-7", answer);
  }

  @Test
  void commandAsksAtATerminalBeforeItSkipsAMessageThatHasNeverFailed() throws Exception {
    Tool.onThePath("script", "bsdutils");
    Files.write(
        folder.resolve("worker.properties"), List.of("db=" + database.url(), "group=" + name));
    String held = "select event_id from held_message where status = 'held' order by position";
    programs.groups(database, "pause", "c-7", "--reason=test");
    List.of("p-1", "p-2", "p-3").forEach(key -> sender.sendPlain("c-7", key, "{\"amount\": 1}"));
    try (RunningProgram worker =
        programs.worker(database, "--handler=" + SAMPLE, "--dedup-key=key")) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      await().atMost(TIMEOUT).until(() -> database.query(held).size() == 3);
    }
    String skip = "groups skip-head c-7 --reason test";

    Terminal.Shell declined = atATerminal(skip, "n");
    assertThat(declined.output())
        .containsSubsequence("p-1 has never failed", "[y/N]", "nothing was skipped");
    assertThat(declined.exitCode()).isEqualTo(75);
    assertThat(atATerminal(skip, "y").output()).contains("it had never failed");
    assertThat(atATerminal(skip + " --event-id p-2", "n").output())
        .contains("it had never failed")
        .doesNotContain("[y/N]");
    assertThat(database.query(held)).containsExactly("p-3");
  }

  private Terminal.Shell atATerminal(String command, String answer) throws Exception {
    return Terminal.paste(
        folder,
        Map.of("LANEKEEPER_APP_FEE", "0"),
        "echo %s | script -qec 'java -XX:TieredStopAtLevel=1 -jar %s %s --config worker.properties' /dev/null"
            .formatted(answer, Jars.worker(), command));
  }

  @Test
  void workerStartsWithTwoReleasesInOneFolderAndNamesTheOneInUse() throws Exception {
    Path first =
        new HandlerJar(folder).source("Shop", Files.readString(SAMPLE)).build("lib/shop-1.jar");
    Files.copy(first, first.resolveSibling("shop-2.jar"));
    String path = "--handlers-path=" + first.getParent();

    try (RunningProgram worker = programs.worker(database, path, "--handler=Shop")) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      assertThat(worker.stderr()).contains("shop-2.jar", "shop-1.jar is in use");
    }
    assertThat(
            programs
                .operate(database, "doctor", "--endpoints=" + endpoints, path, "--handler=Shop")
                .stdout())
        .contains("shop-1.jar is in use");
  }

  @Test
  void doctorCompilesTheFile() throws Exception {
    doctor(SAMPLE).assertFinding("ok", "handlers", "Shop.java");

    Path broken = Files.writeString(folder.resolve("Shop.java"), "class Shop {\n Strin name;\n}");
    DoctorReport report = doctor(broken);
    report.assertFinding("error", "handlers", "Shop.java:2");
    assertThat(report.exitCode()).isEqualTo(78);
  }

  @Test
  void runtimeWithoutACompilerShowsHowToBuildAJarThatItRuns() throws Exception {
    Programs runtime =
        programs.with(
            Map.of(
                "JDK_JAVA_OPTIONS",
                "--limit-modules java.se,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported"));
    ProgramResult refused = runtime.workerProcess(database, "--handler=" + SAMPLE).await(TIMEOUT);
    assertThat(refused.exitCode()).as(refused.stderr()).isEqualTo(78);

    String advice = refused.stderr().replaceFirst("(?s).*(javac .*) Then run.*", "$1");
    assertThat(advice).contains("--release 25");
    Terminal.Shell build =
        Terminal.paste(folder, Map.of(), advice.replace("worker.jar", Jars.worker().toString()));
    assertThat(build.exitCode()).as(build.output()).isZero();

    sender.sendPlain("c-7", "p-1", "{\"amount\": 0.10}");
    runtime.stopAfter(
        1,
        Fate.APPLIED,
        runtime.workerProcess(
            database,
            "--handlers-path=" + folder.resolve("handler.jar"),
            "--handler=Shop",
            "--dedup-key=key"));
    assertThat(totals()).containsExactly("0.10");
  }

  /** The client's pools add a thread for each call, until they have one for each core. */
  @Tag("long")
  @Test
  void threadsDoNotGrowWithTheCoresOfTheHost() throws Exception {
    assumeThat(Path.of("/proc/self/task")).exists();

    long onSmallHost = threadsAfter60Messages(8);

    assertThat(threadsAfter60Messages(192)).isLessThanOrEqualTo(onSmallHost + THREADS_ON_DEMAND);
  }

  private long threadsAfter60Messages(int cores) throws Exception {
    String customer = "c-" + cores;
    IntStream.range(0, 60)
        .forEach(i -> sender.sendPlain(customer, cores + "-" + i, "{\"amount\": 1}"));
    String total = "select total from sales where customer = '" + customer + "'";
    try (JavaProcess worker =
        programs
            .with(
                Map.of(
                    "JDK_JAVA_OPTIONS",
                    "-XX:ActiveProcessorCount=" + cores + " -XX:CICompilerCount=2"))
            .workerProcess(
                database,
                "--handler=" + SAMPLE,
                "--dedup-key=key",
                "--receive-batch=1",
                JavaProcess.JSON_LOG)) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      await().atMost(TIMEOUT).until(() -> database.query(total).contains("60.00"));

      try (Stream<Path> threads = Files.list(Path.of("/proc/" + worker.pid() + "/task"))) {
        return threads.count();
      } finally {
        worker.terminate();
        worker.await(TIMEOUT);
      }
    }
  }

  private DoctorReport doctor(Path handler) {
    ProgramResult result =
        programs.operate(
            database,
            "doctor",
            "--output=json",
            "--endpoints=" + endpoints,
            "--handler=" + handler);
    return new DoctorReport(result.exitCode(), result.stdout());
  }

  private List<String> totals() {
    return database.query("select total from sales");
  }
}
