package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.MisleadingProxy;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code doctor} reports setup problems and that they prevent {@code run}. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class DoctorIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String TOPIC = "doctor";

  @TempDir Path folder = Path.of("");

  @BeforeAll
  static void createTopicsAndGroups(TestBroker broker) {
    broker.createTopic(TOPIC, 3);
    broker.createNormalTopic("doctor-normal");
    broker.createGroup("doctor", true);
    broker.createGroup("doctor-concurrent", false);
    broker.createGroup("doctor-16", 16);
    broker.createGroup("doctor-3", 3);
    broker.createGroup("doctor-none", -1);
  }

  @Test
  void validSetupPasses(TestBroker broker) {
    DoctorReport report = doctor(broker, TOPIC, "doctor");

    assertThat(report.exitCode()).as(report.text()).isZero();
    report.assertFinding("ok", "endpoints", "answers, without TLS");
    report.assertFinding("ok", "credentials", "none are set, and none are required");
    report.assertFinding("ok", "topic", "'doctor' is FIFO, 3 queues");
    report.assertFinding("ok", "consumer group", "'doctor' is orderly");
    report.assertFinding("ok", "retryMaxTimes", "10000");
    report.assertFinding("note", "database", "does not exist yet");
    report.assertFinding("ok", "invisible time", "10s");
    report.assertFinding("ok", "retention", "remembered for ever");
    report.assertFinding("ok", "versions", "rocketmq-client-java 5.");
    assertThat(report.text()).doesNotContain("broker durability");
    // The check must not create an empty database, which would apply every message again.
    assertThat(folder.toFile().list()).isEmpty();
  }

  @Test
  void normalTopicIsAcceptedWithAnOrderedGroup(TestBroker broker) {
    DoctorReport report = doctor(broker, "doctor-normal", "doctor");
    assertThat(report.exitCode()).as(report.text()).isZero();
    assertThat(report.text()).doesNotContain("message.type");
    report.assertFinding("ok", "topic", "is NORMAL");
    report.assertFinding("ok", "consumer group", "'doctor' is orderly");
  }

  @Test
  void missingTopicAndMissingGroupAreBothReported(TestBroker broker) {
    DoctorReport report = doctor(broker, "doctor-no-topic", "doctor-no-group");
    assertThat(report.exitCode()).as(report.text()).isEqualTo(69);
    report.assertFinding(
        "unreachable", "topic", "topic 'doctor-no-topic' does not exist", "mqadmin updateTopic");
    report.assertFinding(
        "unreachable", "consumer group", "does not exist", "-g doctor-no-group -o true -r 10000");
    report.assertFinding("note", "retryMaxTimes", "not checked");
  }

  /** The NameServer forgets a topic in the same way when its last broker dies. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void firstRunDoesNotTrustTheCachedRoute(boolean asksNameServer, TestBroker broker) {
    assumeThat(broker).isInstanceOf(LocalTestBroker.class);
    LocalTestBroker local = (LocalTestBroker) broker;
    String topic = "doctor-stale-" + asksNameServer;
    broker.createTopic(topic, 8);
    local.deleteTopic(topic);
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--endpoints",
                broker.endpoints(),
                "--topic",
                topic,
                "--group=doctor",
                "--db=jdbc:h2:file:" + folder.resolve("worker")));
    if (asksNameServer) {
      arguments.add("--name-server=" + local.nameServer());
    } else {
      // Any request would reload the route, so the test cannot observe when it has become old.
      await().pollDelay(LocalTestBroker.SETTINGS_CACHE_TIME).until(() -> true);
    }

    DoctorReport.of(arguments.toArray(String[]::new))
        .assertFinding("unreachable", "topic", "no broker that has it is running");
  }

  @Test
  void missingGroupIsAnError(TestBroker broker) {
    DoctorReport report = doctor(broker, TOPIC, "doctor-no-group");
    assertThat(report.exitCode()).as(report.text()).isEqualTo(78);
    report.assertFinding(
        "error", "consumer group", "does not exist", "-g doctor-no-group -o true -r 10000");
  }

  @Test
  void unorderedGroupIsAnError(TestBroker broker) {
    DoctorReport report = doctor(broker, TOPIC, "doctor-concurrent");
    assertThat(report.exitCode()).as(report.text()).isEqualTo(78);
    report.assertFinding(
        "error",
        "consumer group",
        "'doctor-concurrent' is not orderly",
        "-g doctor-concurrent -o true",
        "restart every worker");
  }

  @Test
  void lowRetryMaxTimesIsReported(TestBroker broker) {
    DoctorReport few = doctor(broker, TOPIC, "doctor-3");
    assertThat(few.exitCode()).as(few.text()).isEqualTo(78);
    few.assertFinding("error", "retryMaxTimes", "3, less than --max-attempts 5", "-r 10000");

    DoctorReport none = doctor(broker, TOPIC, "doctor-none");
    assertThat(none.exitCode()).as(none.text()).isEqualTo(78);
    none.assertFinding("error", "retryMaxTimes", "retryMaxTimes -1", "0 or less");

    DoctorReport usual = doctor(broker, TOPIC, "doctor-16", "--max-attempts", "3");
    assertThat(usual.exitCode()).as(usual.text()).isZero();
    usual.assertFinding(
        "warning", "retryMaxTimes", "retryMaxTimes 16", "up to 8 of a message's 17", "-r 10000");
  }

  @Test
  void wrongPortDoesNotPreventOtherChecks() throws IOException {
    try (ClosedPort closed = new ClosedPort()) {
      DoctorReport report =
          DoctorReport.of("--endpoints", closed.address(), "--db", databaseUrl(), "--topic", TOPIC);
      assertThat(report.exitCode()).as(report.text()).isEqualTo(69);
      report.assertFinding("unreachable", "endpoints", "no RocketMQ proxy at " + closed.address());
      report.assertFinding("note", "topic", "not checked");
      report.assertFinding("ok", "invisible time", "10s");

      String text =
          InProcessCommands.worker(
                  List.of("doctor", "--endpoints", closed.address(), "--db", databaseUrl()))
              .stdout();
      assertThat(text)
          .contains(
              "unreachable: no RocketMQ proxy at " + closed.address() + " (Connection refused)")
          .doesNotContain("fix the other problem first");
    }
  }

  @Test
  void routeToAnUnreachableProxyIsReported() throws IOException {
    try (ClosedPort closed = new ClosedPort();
        MisleadingProxy proxy = new MisleadingProxy(closed.number())) {
      DoctorReport report =
          DoctorReport.of(
              "--endpoints",
              proxy.endpoints(),
              "--topic",
              TOPIC,
              "--group",
              "doctor",
              "--db",
              databaseUrl());
      assertThat(report.exitCode()).as(report.text()).isEqualTo(69);
      report.assertFinding("ok", "endpoints", proxy.endpoints() + " answers");
      report.assertFinding("ok", "topic", "is FIFO, 1 queue");
      report.assertFinding(
          "unreachable",
          "consumer group",
          "the route leads to a proxy at 127.0.0.1:" + proxy.leadsTo(),
          "which does not answer",
          "an address that workers can reach",
          "useEndpointPortFromRequest");
      report.assertFinding("note", "retryMaxTimes", "not checked");
    }
  }

  @Test
  void oneProxyOfTwoIsEnoughToStart(TestBroker broker) throws IOException {
    try (ClosedPort closed = new ClosedPort()) {
      DoctorReport report =
          DoctorReport.of(
              "--endpoints",
              closed.address() + ";" + broker.endpoints(),
              "--topic",
              TOPIC,
              "--group",
              "doctor",
              "--db",
              databaseUrl());
      assertThat(report.exitCode()).as(report.text()).isZero();
      report.assertFinding("warning", "endpoints", "no RocketMQ proxy at " + closed.address());
      report.assertFinding("ok", "consumer group", "'doctor' is orderly");
    }
  }

  @Test
  void unmigratedSchemaIsAnError(TestBroker broker) {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    DoctorReport report = doctor(broker, TOPIC, "doctor", "--db", url);
    assertThat(report.exitCode()).as(report.text()).isEqualTo(78);
    report.assertFinding(
        "error", "schema", "lacks", "java -jar worker.jar migrate --db '" + url + "'");
    report.assertFinding("ok", "database session", "read committed");
    report.assertFinding("ok", "clock", "within 2 s");
    report.assertFinding("ok", "connections", "19 for 16");
    // The test PostgreSQL trades durability for speed, which causes a warning.
    report.assertFinding("warning", "durability", "fsync", "alter system set");
    report.assertFinding("note", "start offset", "nothing of topic 'doctor'", "resetOffsetByTime");

    assertThat(DoctorReport.of("--migrate", "--db", url, "--endpoints", broker.endpoints()).text())
        .contains("applies them automatically");
  }

  @Test
  void nameServerEnablesRetentionAndStartOffsetChecks(TestBroker anyBroker) throws IOException {
    assumeThat(anyBroker).isInstanceOf(LocalTestBroker.class); // Its NameServer can be reached.
    LocalTestBroker broker = (LocalTestBroker) anyBroker;
    DoctorReport report = doctor(broker, TOPIC, "doctor", "--name-server", broker.nameServer());
    assertThat(report.exitCode()).as(report.text()).isZero();
    report.assertFinding("ok", "retention", "keeps messages for 8760 h");
    report.assertFinding("ok", "start offset", "'doctor' skips no message");
    report.assertFinding(
        "warning", "broker durability", "local-broker", "flushDiskType=SYNC_FLUSH");

    DoctorReport tooShort =
        doctor(
            broker, TOPIC, "doctor", "--id-retention", "30d", "--name-server", broker.nameServer());
    tooShort.assertFinding("warning", "retention", "8760 h", "--id-retention 8784h");

    try (ClosedPort closed = new ClosedPort()) {
      String closedAddress = closed.address();
      DoctorReport wrong = doctor(broker, TOPIC, "doctor", "--name-server", closedAddress);
      assertThat(wrong.exitCode()).as(wrong.text()).isZero();
      assertThat(wrong.text()).doesNotContain("broker durability");
      wrong.assertFinding("warning", "retention", "not known: NameServer " + closedAddress);
      wrong.assertFinding("warning", "start offset", "not known: NameServer " + closedAddress);
    }
  }

  @Test
  void workerRefusesToStartUnlessPreflightOnlyWarns(TestBroker broker) throws InterruptedException {
    Programs programs = new Programs(folder, broker, TOPIC, "doctor-concurrent");
    LedgerDatabase database = LedgerDatabase.empty(DatabaseProduct.H2, folder);

    ProgramResult refused = programs.run(database);
    assertThat(refused.exitCode()).as(refused.stderr()).isEqualTo(78);
    assertThat(refused.stderr().lines().filter(line -> line.startsWith("error: ")))
        .singleElement()
        .asString()
        .contains("'doctor-concurrent' is not orderly", "mqadmin updateSubGroup");

    ProgramResult warned =
        programs.worker(database, "--preflight", "warn", "--until-idle", "1s").await(TIMEOUT);
    assertThat(warned.exitCode()).as(warned.stderr()).isZero();
    assertThat(warned.stderr()).contains("preflight: consumer group", "receiving:");
  }

  private DoctorReport doctor(TestBroker broker, String topic, String group, String... more) {
    List<String> all = new ArrayList<>();
    if (!List.of(more).contains("--db")) {
      all.addAll(List.of("--db", databaseUrl()));
    }
    all.addAll(List.of("--endpoints", broker.endpoints(), "--topic", topic, "--group", group));
    all.addAll(List.of(more));
    return DoctorReport.of(all.toArray(String[]::new));
  }

  private String databaseUrl() {
    return "jdbc:h2:file:" + folder.resolve("worker");
  }
}
