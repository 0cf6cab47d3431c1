package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestOptions;
import dev.lanekeeper.testing.WireSender;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages on a consumer group with RocketMQ's stock retries, judged by the handler's table. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class DeliveryBudgetIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int STOCK_RETRIES = 16;
  private static final int QUEUES = 64;

  private final String name = "budget-" + UUID.randomUUID();
  private final Path service;
  private final String nameServer;
  private final LocalTestBroker broker;
  private final LedgerDatabase database;
  @AutoClose private final PlainStream stream;

  DeliveryBudgetIT(TestBroker broker, @TempDir Path folder) throws Exception {
    this.nameServer = "--name-server=" + broker.nameServer();
    this.broker = (LocalTestBroker) broker;
    this.service = folder.resolve("service");
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.stream = new PlainStream(folder, broker, name, QUEUES, database);
    broker.createGroup(name, STOCK_RETRIES);
  }

  @AfterEach
  void noMessageHasUsedMoreThanHalfOfItsDeliveries() {
    assertThat(database.query("select event_id from inbox where delivery_attempt > 8")).isEmpty();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "--tags=plain, database",
    "--mode=simple, database",
    "--mode=push, database",
    "--mode=push, service"
  })
  void outageOfFiveMinutesCostsNoMessage(String option, String side) throws Exception {
    assertThat(stream.pending()).isZero(); // Connects the test before the administrator.
    try (Handle administrator = Jdbi.open(database.url());
        RunningProgram worker = stream.workerProcess(Jars.worker(), option, JavaProcess.JSON_LOG)) {
      send(24, "finish");
      stream.awaitApplied();
      setReadOnly(administrator, side.equals("database"));
      send(48, "service " + service);
      worker.awaitEvent(TIMEOUT, LogEvent.OUTAGE_BEGAN);
      await()
          .during(TestOptions.duration(Duration.ofMinutes(5)))
          .forever()
          .failFast(() -> worker.count(LogEvent.OUTAGE_ENDED) > 0)
          .until(() -> true);
      Files.createFile(service);
      setReadOnly(administrator, false);
      send(24, "finish");
      stream.awaitApplied();
    }
  }

  /** The slow messages occupy all handlers, so the others keep their leases for a minute. */
  @Tag("long")
  @Test
  void handlersThatTakeAMinuteCostNoDeliveryInPushMode() throws Exception {
    try (RunningProgram worker =
        stream.workerProcess(
            Jars.worker(),
            "--mode=push",
            "--concurrency=4",
            "--handler-timeout=2m",
            "--idle-in-transaction-timeout=2m")) {
      send(1, "finish");
      stream.awaitApplied();

      send(4, "sleep 60000\nfinish");
      IntStream.range(0, 32 * QUEUES).forEach(i -> stream.send("waiting-" + i, "finish"));

      stream.awaitApplied();
      assertThat(database.query("select distinct delivery_attempt from inbox"))
          .containsExactly("1");
    }
  }

  @Tag("long")
  @Test
  void largeSlowMessagesThatTheMemoryRefusesAreApplied() throws Exception {
    try (RunningProgram worker =
        stream.workerProcess(Map.of("_JAVA_OPTIONS", "-Xmx256m"), "--mode=push")) {
      send(1, "finish");
      stream.awaitApplied();

      send(6, "sleep 25000\nfinish " + "x".repeat(3_000_000));

      stream.awaitApplied();
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"--mode=simple", "--mode=push"})
  void workerWhoseServiceReturnsAppliesTheMessagesOfTheSickOne(String mode) throws Exception {
    try (JavaProcess healthy = stream.workerProcess(Jars.worker(), mode, JavaProcess.JSON_LOG);
        JavaProcess sick = stream.workerProcess(Jars.worker(), mode, JavaProcess.JSON_LOG)) {
      sendFor(Duration.ofSeconds(90), "service " + service + "-PID");
      sick.awaitEvent(TIMEOUT, LogEvent.OUTAGE_BEGAN);

      Files.createFile(Path.of(service + "-" + healthy.pid()));

      stream.awaitApplied();
    }
  }

  @Tag("long")
  @Test
  void shortPausesOfAPushWorkerCostNoMessage() throws Exception {
    try (RunningProgram worker = stream.workerProcess(Jars.worker(), "--mode=push")) {
      send(1, "finish");
      stream.awaitApplied();

      for (int pause = 0; pause < 3; pause++) {
        operate("pause", "--reason=test");
        sendFor(Duration.ofSeconds(2), "finish");
        operate("resume");
        sendFor(Duration.ofSeconds(5), "finish");
      }

      stream.awaitApplied();
    }
  }

  /** Sends five messages a second. */
  private void sendFor(Duration time, String steps) {
    AtomicInteger sent = new AtomicInteger();
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(200))
        .forever()
        .until(() -> {
          stream.send("order-" + sent.get() % 48, steps);
          return sent.incrementAndGet() == 5 * time.toSeconds();
        });
  }

  @Incident("rocketmq-has-dead-lettered-messages")
  @ParameterizedTest
  @ValueSource(strings = {"--tags=plain", "--mode=simple"})
  void deadLetterIsReportedAndRecovered(String option) throws Exception {
    boolean findsGaps = !option.startsWith("--tags");
    Instant before = Instant.now().minusSeconds(60);
    try (RunningProgram worker = stream.worker(nameServer, option)) {
      stream.send("A", "finish");
      stream.awaitApplied();
      if (findsGaps) {
        await()
            .atMost(TIMEOUT)
            .until(() -> database.query("select next_offset from queue_checkpoint").contains("1"));
      }
    }
    stream.send("A", "finish");
    useUpDeliveries();
    stream.send("A", "finish");

    try (RunningProgram worker = stream.worker(nameServer, option);
        HealthWatch health = HealthWatch.of(worker)) {
      worker.awaitLog(TIMEOUT, "%DLQ%" + name + " has 1 message, the first of them sent at");
      assertThat(health.metric("lanekeeper_broker_dead_letters{")).isOne();
      worker.awaitLog(
          TIMEOUT, findsGaps ? "look for them in %DLQ%" + name : "%DLQ%" + name + " has grown");
      assertThat(stream.pending()).as("the dead letter and its successor").isEqualTo(2);

      operate("pause", "--reason=dead letters");
      operate("rewind", "--to=" + before, nameServer, "--reason=dead letters");
      operate("resume", "--offsets-reset");
      stream.awaitApplied();
      broker.storeOffset(name, "%DLQ%" + name, 1);
      await().atMost(TIMEOUT).until(() -> health.metric("lanekeeper_broker_dead_letters{") == 0);
    }
  }

  private void useUpDeliveries() throws Exception {
    try (SimpleConsumer consumer =
        OrderedSimpleConsumer.start(
            WireSender.configuration(broker),
            name,
            name,
            FilterExpression.SUB_ALL,
            ReceiveSettings.LONG_POLL,
            ReceiveLinger.Intervals.DEFAULT,
            ReceiveBudget.unlimited())) {
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            for (MessageView message : consumer.receive(1, Duration.ofSeconds(10))) {
              consumer.changeInvisibleDuration(message, Duration.ofMillis(10));
            }
            return broker.lag(name, name) == 0;
          });
    }
  }

  /** Ends the sessions that began after the administrator's, as a failover does. */
  private static void setReadOnly(Handle administrator, boolean isReadOnly) {
    String database = administrator.select("select current_database()").mapTo(String.class).one();
    administrator.execute(
        "alter database " + database + " set default_transaction_read_only = " + isReadOnly);
    administrator.execute(
        "select pg_terminate_backend(pid) from pg_stat_activity where datname = ? and backend_start > (select backend_start from pg_stat_activity where pid = pg_backend_pid())",
        database);
  }

  private void send(int count, String steps) {
    IntStream.range(0, count).forEach(i -> stream.send("order-" + i % 24, steps));
  }

  private void operate(String... command) {
    ProgramResult result = stream.programs().operate(database, command);
    assertThat(result.exitCode()).as(result.stderr()).isZero();
  }
}
