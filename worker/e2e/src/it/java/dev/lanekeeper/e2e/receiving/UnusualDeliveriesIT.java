package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.admin.RetryTopicReader;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HandlerJar;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestNameServers;
import dev.lanekeeper.testing.TestOptions;
import dev.lanekeeper.testing.WireSender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The packaged worker gets unordered and compressed messages without sequence numbers. {@code
 * -Plong} adds the slow variants.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class UnusualDeliveriesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<String> GROUPS = List.of("A", "B", "C");
  private static final int MESSAGES_PER_PHASE = 30;
  private static final String HANDLER =
      """
      handle.execute("insert into done (body) values (?)", new String(message.body(), "UTF-8"));
      handle.execute("select pg_sleep(0.03)");
      return java.util.Optional.empty();
      """;

  private final String name = "deliveries-" + UUID.randomUUID();
  private final TestBroker broker;
  private final Path folder;
  private final LedgerDatabase database;
  private final Programs programs;
  private final Path handler;

  UnusualDeliveriesIT(TestBroker broker, @TempDir Path folder) {
    this.broker = broker;
    this.folder = folder;
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.programs = new Programs(folder, broker, name, name);
    this.handler =
        new HandlerJar(folder)
            .handler("recorder", List.of(WireSender.TYPE), HANDLER)
            .build("recorder.jar");
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    database.execute("create table done (number serial, body text)");
  }

  static List<String> modes() {
    return TestOptions.isLong() ? List.of("simple", "push") : List.of("simple");
  }

  @Incident("deliveries-are-not-ordered")
  @ParameterizedTest
  @MethodSource("modes")
  void twoWorkersKeepTheOrderAndOneMayStop(String mode) throws Exception {
    broker.createGroup(name, false);
    try (WireSender sender = new WireSender(broker, name)) {
      sendPhase(sender, 0);
      try (RunningProgram first = worker(Map.of(), "--mode", mode);
          HealthWatch health = HealthWatch.of(first)) {
        await().atMost(TIMEOUT).until(() -> !applied().isEmpty());
        try (RunningProgram second = worker(Map.of(), "--mode", mode)) {
          second.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
          sendPhase(sender, 1);
          second.terminate();
          broker.createGroup(name, true);
          sendPhase(sender, 2);
          programs.drain(second);
        }
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(applied())
                    .as(first.stderr())
                    .hasSize(3 * MESSAGES_PER_PHASE * GROUPS.size()));

        for (String group : GROUPS) {
          assertThat(applied())
              .filteredOn(body -> body.startsWith(group))
              .isEqualTo(
                  IntStream.range(0, 3 * MESSAGES_PER_PHASE).mapToObj(n -> group + n).toList());
        }
        first.awaitEvent(TIMEOUT, LogEvent.UNORDERED_DELIVERY);
        assertThat(health.metric("lanekeeper_unordered_deliveries_total")).isPositive();
      }
    }
  }

  @Incident("messages-are-in-the-retry-topic")
  @Test
  void messageInTheRetryTopicIsReportedAndRecovered() throws Exception {
    assumeThat(broker).isInstanceOf(LocalTestBroker.class); // Its NameServer is reachable.
    String nameServer = ((LocalTestBroker) broker).nameServer();
    String admin = "--name-server=" + nameServer;
    String retryTopic = "%RETRY%" + name + "_" + name;
    RetryTopicReader reader = new RetryTopicReader(TestNameServers.at(nameServer), name, name);
    Instant before = Instant.now().minusSeconds(60);
    // A database that does not know the consumer group would refuse its advanced offset.
    try (RunningProgram first = worker(Map.of(), admin)) {
      first.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      first.terminate();
      programs.drain(first);
    }
    returnAnUnorderedDelivery("lost");
    await().atMost(TIMEOUT).until(() -> count(reader) == 1);

    assertThat(
            programs.operate(database, "doctor", admin, "--endpoints", broker.endpoints()).stdout())
        .contains(retryTopic)
        .containsIgnoringWhitespaces("sent since");
    try (RunningProgram worker = worker(Map.of(), admin);
        HealthWatch health = HealthWatch.of(worker)) {
      await().atMost(TIMEOUT).until(() -> health.metric("lanekeeper_backlog_retry{") == 1);
      assertThat(health.metric("lanekeeper_backlog{")).isEqualTo(1);
      assertThat(applied()).isEmpty();

      operate("pause", "--reason=retry topic");
      operate("rewind", "--to=" + before, admin, "--reason=retry topic");
      operate("resume");
      await().atMost(TIMEOUT).until(() -> applied().equals(List.of("lost")));
    }
  }

  @ParameterizedTest
  @MethodSource("modes")
  @EnabledOnOs(
      value = OS.LINUX,
      architectures = {"amd64", "aarch64"})
  void zstdBodyWithoutItsLibraryIsReportedAndNotIdle(String mode) throws Exception {
    try (WireSender sender = new WireSender(broker, name)) {
      sender.sendCompressed("A", "compressed");
    }
    // Like noexec, a missing folder keeps the client from loading the library, but needs no root.
    String noLibrary = "-Djava.io.tmpdir=" + Files.createFile(folder.resolve("no-folder"));
    try (RunningProgram worker =
        worker(Map.of("JDK_JAVA_OPTIONS", noLibrary), "--mode", mode, "--until-idle=1s")) {
      await()
          .atMost(TIMEOUT)
          .until(() -> worker.stderr().contains("A ZSTD body") || !worker.isAlive());
      await()
          .during(Duration.ofSeconds(3))
          .untilAsserted(() -> assertThat(worker.stderr()).doesNotContain("stopping"));
      worker.terminate();
      programs.drain(worker);
    }

    String likeTheImage = noLibrary + " -DZstdNativePath=" + extractZstdLibrary();
    try (RunningProgram worker = worker(Map.of("JDK_JAVA_OPTIONS", likeTheImage), "--mode", mode)) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> assertThat(applied()).as(worker.stderr()).containsExactly("compressed"));
    }
  }

  private Path extractZstdLibrary() throws IOException {
    String prefix = "linux/" + System.getProperty("os.arch") + "/libzstd-jni-";
    try (ZipFile jar = new ZipFile(Jars.worker().toFile())) {
      ZipEntry library =
          jar.stream()
              .filter(entry -> entry.getName().startsWith(prefix))
              .findFirst()
              .orElseThrow();
      return Files.write(
          folder.resolve("libzstd-jni.so"), jar.getInputStream(library).readAllBytes());
    }
  }

  private void returnAnUnorderedDelivery(String text) throws Exception {
    broker.createGroup(name, false);
    try (WireSender sender = new WireSender(broker, name);
        SimpleConsumer consumer =
            OrderedSimpleConsumer.start(
                WireSender.configuration(broker),
                name,
                name,
                FilterExpression.SUB_ALL,
                ReceiveSettings.LONG_POLL,
                ReceiveLinger.Intervals.DEFAULT,
                ReceiveBudget.unlimited())) {
      sender.send("A", text);
      MessageView message =
          await()
              .atMost(TIMEOUT)
              .until(
                  () -> consumer.receive(1, Duration.ofSeconds(10)),
                  shipment -> !shipment.isEmpty())
              .get(0);
      consumer.changeInvisibleDuration(message, Duration.ofMillis(10));
    }
    broker.createGroup(name, true);
  }

  private static void sendPhase(WireSender sender, int phase) throws Exception {
    for (int n = phase * MESSAGES_PER_PHASE; n < (phase + 1) * MESSAGES_PER_PHASE; n++) {
      for (String group : GROUPS) {
        sender.send(group, group + n);
      }
    }
  }

  private RunningProgram worker(Map<String, String> environment, String... options) {
    Stream<String> common =
        Stream.of(
            "--handler=recorder",
            "--handlers-path=" + handler,
            "--dedup-key=message-id",
            "--invisible-time=10s",
            "--preflight=warn");
    String[] all = Stream.concat(common, Stream.of(options)).toArray(String[]::new);
    return environment.isEmpty()
        ? programs.worker(database, all)
        : programs.with(environment).workerProcess(database, all);
  }

  private void operate(String... command) {
    ProgramResult result = programs.operate(database, command);
    assertThat(result.exitCode()).as(result.stderr()).isZero();
  }

  private List<String> applied() {
    return database.query("select body from done order by number");
  }

  private static long count(RetryTopicReader reader) throws IOException {
    return reader.read(0).stream().mapToLong(RetryTopicReader.RetryQueue::messages).sum();
  }
}
