package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.OnceAndInOrder;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Workers of two versions share a topic and a database, as during an upgrade: the new one migrates
 * the database while the old one works.
 */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class SideBySideIT {
  private static final String LAST_RELEASE = "0c824d01";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<String> CUSTOMERS = List.of("a", "b", "c", "d");

  @TempDir static Path source = Path.of("");
  private static Path otherJar = Path.of("");

  @TempDir Path folder = Path.of("");

  @BeforeAll
  static void findOrBuildOtherVersion() throws Exception {
    String given = System.getProperty("lanekeeper.jar.other-worker");
    otherJar = given == null ? buildLastRelease() : Path.of(given);
  }

  private static Path buildLastRelease() throws Exception {
    Tool git = Tool.onThePath("git", "git");
    git.run(Checkout.ROOT, "clone", "--shared", "--no-checkout", ".", source.toString());
    git.run(source, "checkout", LAST_RELEASE);
    Tool.onThePath("mvn", "maven")
        .run(
            source,
            "-B -q -Dquick -Dmaven.test.skip -Dspotless.check.skip package -pl worker -am"
                .split(" "));
    return source.resolve("worker/target/worker.jar");
  }

  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#allModes")
  void bothVersionsApplyEachMessageOnceAndInOrder(String mode, TestBroker broker) throws Exception {
    String name = "versions-" + mode;
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);

    JavaProcess older = ready(programs, otherJar, database, mode);
    JavaProcess newer = ready(programs, Jars.worker(), database, mode);
    TestLedger ledger = TestLedger.interleaved(200, 10, 21);
    programs.replay(ledger);
    programs.replay(ledger); // Every message is a duplicate, for whichever version gets it.
    older.kill();
    await().atMost(TIMEOUT).until(() -> database.applied() == ledger.size());

    assertThat(stopAndCountApplied(newer)).isPositive();
    OnceAndInOrder.check(database, ledger);
  }

  private static JavaProcess ready(
      Programs programs, Path jar, LedgerDatabase database, String mode) {
    return ready(programs.workerProcess(jar, database, "--mode", mode, "--invisible-time", "10s"));
  }

  private static JavaProcess ready(JavaProcess worker) {
    try (HealthWatch health = HealthWatch.of(worker)) {
      await().atMost(TIMEOUT).until(health::isReady);
    }
    return worker;
  }

  private static int stopAndCountApplied(JavaProcess worker) throws InterruptedException {
    worker.terminate();
    ProgramResult result = worker.await(TIMEOUT);
    assertThat(result.exitCode()).as(result.stderr()).isZero();
    return JsonMapper.shared().readTree(result.stdout()).get(0).path("applied").asInt();
  }

  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#allModes")
  void slowGroupsWithoutSequenceNumbersKeepTheirOrder(String mode, TestBroker broker)
      throws Exception {
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    Random random = new Random(1);
    try (PlainStream stream =
            new PlainStream(folder, broker, "plain-versions-" + mode, 4, database);
        JavaProcess older = ready(stream.workerProcess(otherJar, "--mode", mode));
        JavaProcess newer = ready(stream.workerProcess(Jars.worker(), "--mode", mode))) {
      for (int round = 0; round < 8; round++) {
        stream.sendMixed(20, random);
        await().atMost(TIMEOUT).until(() -> stream.pending() < 10);
      }
      assertThat(stopAndCountApplied(older)).isPositive();
      stream.sendMixed(60, random);
      await().atMost(TIMEOUT).until(() -> stream.deferred() > 0);
      await().atMost(TIMEOUT).until(() -> stream.pending() == 0);

      assertThat(stopAndCountApplied(newer)).isPositive();
      stream.assertOnceAndInOrder();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void eachVersionTakesOverTheRelayOfTheOther(String mode, TestBroker broker) throws Exception {
    String name = "relay-versions-" + mode;
    String events = name + "-events";
    for (String topic : List.of(name, events)) {
      broker.createTopic(topic, 4);
      broker.createGroup(topic, true);
    }
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    LedgerDatabase audit = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    audit.execute("create table audit (position serial, customer text, points int)");
    String[] options = {"--mode=" + mode, "--dedup-key=key", handler("ForwardPoints")};
    String relaying = "relaying topic " + events + ", epoch";

    try (Sender sender = new Sender(broker.endpoints(), name);
        RunningProgram auditor =
            new Programs(folder, broker, events, events).worker(audit, handler("Audit"));
        JavaProcess older = programs.workerProcess(otherJar, database, options)) {
      sendPoints(sender, 1, 10);
      older.awaitLog(TIMEOUT, relaying);
      try (JavaProcess newer = ready(programs.workerProcess(Jars.worker(), database, options))) {
        sendPoints(sender, 11, 20);
        older.kill();
        sendPoints(sender, 21, 30);
        newer.awaitLog(TIMEOUT, relaying);
        try (JavaProcess rolledBack = ready(programs.workerProcess(otherJar, database, options))) {
          sendPoints(sender, 31, 40);
          newer.kill();
          sendPoints(sender, 41, 50);
          await()
              .atMost(TIMEOUT)
              .until(() ->
                  audit.query("select customer from audit where points = 50").size()
                      >= CUSTOMERS.size());
        }
      }
    }

    for (String customer : CUSTOMERS) {
      assertThat(
              audit.query(
                  "select points from audit where customer = '" + customer + "' order by position"))
          .isEqualTo(IntStream.rangeClosed(1, 50).mapToObj(Integer::toString).toList());
    }
  }

  private static String handler(String name) {
    return "--handler=" + Jars.testClasses().resolve("handlers/" + name + ".java");
  }

  private static void sendPoints(Sender sender, int first, int last) {
    for (int points = first; points <= last; points++) {
      for (String customer : CUSTOMERS) {
        sender.sendPlain(customer, customer + points, "earned", "{\"points\": " + points + "}");
      }
    }
  }
}
