package dev.lanekeeper.e2e.receiving;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.postgresql.ds.PGSimpleDataSource;

/** Tests what is special about pull mode, with packaged workers that know no proxy. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class PullModeIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String PULL = "--mode=pull";

  private final Path folder;
  private final TestBroker broker;
  private final String nameServer;
  private final LedgerDatabase database;

  PullModeIT(@TempDir Path folder, TestBroker broker) {
    this.folder = folder;
    this.broker = broker;
    this.nameServer = "--name-server=" + broker.nameServer();
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
  }

  @Test
  void guaranteesHoldDuringRebalancesAndARewind() throws Exception {
    Random random = new Random(1);
    try (PlainStream stream = new PlainStream(folder, broker, "pull-rebalance", 4, database)) {
      broker.createGroup("pull-rebalance", false);
      Programs programs = stream.programs();
      stream.sendMixed(40, random);
      try (RunningProgram first = stream.worker(PULL)) {
        first.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
        sendUntil(stream, random, () -> stream.deferred() > 0);
        try (RunningProgram second = stream.worker(PULL);
            HealthWatch health = HealthWatch.of(second)) {
          sendUntil(
              stream,
              random,
              () -> health.isReady() && health.metric("lanekeeper_received_total") > 0);
          first.terminate();
          sendUntil(stream, random, () -> !first.isAlive());
          assertThat(first.await(TIMEOUT).exitCode()).as(first.stderr()).isZero();
          await().atMost(TIMEOUT).until(() -> stream.pending() == 0 && lag("pull-rebalance") == 0);

          succeed(programs.operate(database, "pause", "--reason=test"));
          succeed(
              programs.operate(
                  database,
                  "rewind",
                  nameServer,
                  "--to=" + Instant.now().minusSeconds(3600),
                  "--reason=test"));
          assertThat(lag("pull-rebalance")).isGreaterThan(40);
          succeed(programs.operate(database, "resume"));
          stream.send("hot", "finish");
          await().atMost(TIMEOUT).until(() -> stream.pending() == 0 && lag("pull-rebalance") == 0);

          assertThat(
                  succeed(
                      programs.operate(
                          database,
                          "doctor",
                          "--handler=ledger",
                          "--dedup-key=key",
                          PULL,
                          nameServer)))
              .contains("has 4 queues", "exists on broker", "no consumers other than workers");
          assertThat(second.stderr()).doesNotContain("ERROR", "receive call");
        }
      }
      stream.assertOnceAndInOrder();
    }
  }

  /** The broker would keep the locks for a minute, and list a frozen worker for 20 s or more. */
  @Test
  void workersThatPopAndWorkersThatPullTakeTurns() throws Exception {
    try (PlainStream stream = new PlainStream(folder, broker, "pull-turns", 2, database);
        RunningProgram popping = stream.worker()) {
      sendAndAwait(stream);
      try (RunningProgram pulling = stream.worker(PULL);
          HealthWatch health = HealthWatch.of(pulling)) {
        pulling.awaitLog(TIMEOUT, "--mode \"pull\" instead of \"simple\"");
        sendAndAwait(stream);
        assertThat(health.metric("lanekeeper_received_total")).isZero();
        popping.terminate();
        popping.await(TIMEOUT);
        sendAndAwait(stream);

        try (RunningProgram again = stream.worker()) {
          again.awaitLog(TIMEOUT, "--mode \"simple\" instead of \"pull\"");
          pulling.terminate();
          assertThat(pulling.await(TIMEOUT).exitCode()).isZero();
          sendAndAwait(stream);
        }
      }
      stream.assertOnceAndInOrder();
    }
  }

  /** No count of deliveries shows the next worker that the message has a row. */
  @Test
  void nextWorkerDeletesTheErrorOfAMessageThatWasLeftInItsQueue() throws Exception {
    String function = "create or replace function book() returns void language plpgsql as '%s'";
    database.execute(function.formatted("begin raise serialization_failure; end"));
    try (PlainStream stream = new PlainStream(folder, broker, "pull-retried", 1, database)) {
      stream.send("A", "query select book()\nfinish");
      try (RunningProgram first = stream.worker(PULL, "--defer-after=off")) {
        await()
            .atMost(TIMEOUT)
            .until(() -> !database.query("select 1 from attempt where last_error <> ''").isEmpty());
        first.terminate();
        assertThat(first.await(TIMEOUT).exitCode()).as(first.stderr()).isZero();
      }
      database.execute(function.formatted("begin end"));

      try (RunningProgram next = stream.worker(PULL)) {
        stream.awaitApplied();
        assertThat(database.query("select 1 from attempt")).as(next::stderr).isEmpty();
      }
    }
  }

  @Test
  void messageIsTheSameInEveryMode() throws Exception {
    String topic = "pull-same";
    broker.createTopic(topic, 2);
    try (Sender sender = new Sender(broker.endpoints(), topic);
        ClassicProducer producer = new ClassicProducer(broker.nameServer(), topic)) {
      sender.sendSequenced("order", "event", 1, "{\"a\": 1}");
      sender.sendPlain("customer", "key", "text");
      producer.send("paid", "b a ", "{}");
      producer.send("", "", "compressed ".repeat(1000));
    }
    Map<String, List<RecordedMessage>> received = new HashMap<>();
    Lanekeeper.Builder builder =
        library()
            .broker(
                ClientConfiguration.newBuilder()
                    .setEndpoints(broker.endpoints())
                    .enableSsl(false)
                    .build());
    for (String mode : List.of("simple", "pull")) {
      broker.createGroup(topic + "-" + mode, true);
      List<RecordedMessage> messages = new CopyOnWriteArrayList<>();
      received.put(mode, messages);
      builder.consumer(
          topic,
          topic + "-" + mode,
          consumer ->
              consumer
                  .set("mode", mode)
                  .set("dedup-key", "message-id")
                  .handler((message, _) -> {
                    messages.add(RecordedMessage.of(message));
                    return Optional.empty();
                  }));
    }
    try (Lanekeeper keeper = builder.build()) {
      keeper.start();
      await().atMost(TIMEOUT).until(() -> database.query("select event_id from inbox").size() == 8);
    }

    assertThat(received.get("pull")).hasSize(4).hasSameElementsAs(received.get("simple"));
    assertThat(
            database.query(
                "select distinct concat_ws(' ', message_id, source, event_id, message_group, queue_name, queue_offset, fingerprint) from inbox"))
        .hasSize(4);
    assertThat(
            database.query(
                "select message_group from inbox where message_group like 'lanekeeper:queue:%'"))
        .hasSize(4);
  }

  private record RecordedMessage(
      String messageGroup,
      DedupKey dedupKey,
      String type,
      Map<String, String> properties,
      String body) {

    static RecordedMessage of(Message message) {
      return new RecordedMessage(
          message.messageGroup(),
          message.dedupKey(),
          message.type(),
          message.properties(),
          new String(message.body(), UTF_8));
    }
  }

  /** The other consumer advances offsets without records, and would overtake deferred messages. */
  @Test
  void nextToAnotherConsumerNothingIsDeferredOrReportedAsLost() throws Exception {
    String name = "pull-shared";
    broker.createTopic(name, 2);
    broker.createGroup(name, false);
    Set<String> applied = ConcurrentHashMap.newKeySet();
    DefaultMQPushConsumer other = new DefaultMQPushConsumer(name);
    other.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    other.setNamesrvAddr(broker.nameServer());
    other.subscribe(name, "*");
    other.registerMessageListener(
        (MessageListenerOrderly)
            (messages, _) -> {
              applied.add(messages.get(0).getKeys());
              return ConsumeOrderlyStatus.SUCCESS;
            });
    MessageHandler slow =
        (message, handle) -> {
          handle.execute("select pg_sleep(0.2)");
          applied.add(message.dedupKey().id());
          return Optional.empty();
        };
    other.start();
    try (Sender sender = new Sender(broker.endpoints(), name);
        Lanekeeper keeper =
            library()
                .set("mode", "pull")
                .set("dedup-key", "key")
                .consumer(name, name, consumer -> consumer.handler(slow))
                .build()) {
      // A worker that got both locks first would keep the other consumer out for 20 seconds.
      sender.sendPlain("order-0", "event-1", "{}");
      await().atMost(TIMEOUT).until(() -> applied.contains("event-1"));
      keeper.start();
      AtomicInteger sent = new AtomicInteger(1);
      // In this time, the other consumer stores offsets that only it has passed.
      await()
          .during(Duration.ofSeconds(5))
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(250))
          .failFast(() -> !database.query("select event_id from deferred_message").isEmpty())
          .until(() -> {
            sender.sendPlain("order-" + sent.get() % 7, "event-" + sent.incrementAndGet(), "{}");
            return !database.query("select topic from queue_checkpoint").isEmpty();
          });
      other.shutdown();
      sender.sendPlain("order-0", "event-" + sent.incrementAndGet(), "{}");

      await().atMost(TIMEOUT).until(() -> applied.size() == sent.get());
      assertThat(database.query("select event_id from inbox")).hasSizeBetween(1, sent.get() - 1);
      assertThat(database.query("select reason from consumer_pause")).isEmpty();
    } finally {
      other.shutdown();
    }
  }

  /** The classic client would skip both messages. */
  @Test
  void bodyThatCannotBeDecompressedIsHeldWithItsSuccessor() throws Exception {
    String name = "pull-damaged";
    broker.createTopic(name, 1);
    broker.createGroup(name, false);
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), name)) {
      producer.sendDamaged("damaged");
      producer.send("plain", "next", "{}");
    }

    try (Lanekeeper keeper =
        library()
            .set("mode", "pull")
            .consumer(name, name, consumer -> consumer.handler((_, _) -> Optional.empty()))
            .build()) {
      keeper.start();
      await()
          .atMost(TIMEOUT)
          .until(() -> database.query("select event_id from held_message").size() == 2);
      assertThat(keeper.consumer(name).parkedGroups()).hasSize(1);
    }
    await()
        .atMost(TIMEOUT)
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().contains(name)));
  }

  /** After a jump in the offsets, a shipment returns until its queue's position can be read. */
  @Test
  void clientNeverGivesUpAShipmentThatKeepsReturning() throws Exception {
    String name = "pull-returned";
    broker.createTopic(name, 1);
    broker.createGroup(name, 1);
    AtomicInteger failedReads = new AtomicInteger();
    MessageHandler nothing = (_, _) -> Optional.empty();
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), name);
        Lanekeeper keeper =
            library(
                    () -> {
                      // Twice the default of RocketMQ, which is 16.
                      if (StackWalker.getInstance()
                              .walk(frames ->
                                  frames.anyMatch(frame -> frame.getMethodName().equals("admit")))
                          && failedReads.incrementAndGet() <= 32) {
                        throw new SQLException("no connection", "08001");
                      }
                    })
                .set("mode", "pull")
                .set("dedup-key", "key")
                .consumer(name, name, consumer -> consumer.set("tags", "paid").handler(nothing))
                .build()) {
      keeper.start();
      producer.send("other", "filtered", "{}");
      producer.send("paid", "first", "{}");
      producer.send("paid", "second", "{}");

      // A deferred message is acknowledged before it is applied, so the lag alone is not enough.
      await()
          .atMost(TIMEOUT)
          .until(() -> lag(name) == 0 && database.query("select event_id from inbox").size() >= 2);
    }

    assertThat(database.query("select event_id from inbox order by queue_offset"))
        .containsExactly("first", "second");
    assertThat(failedReads).hasValueGreaterThan(32);
  }

  @Test
  void relaySendsWithoutAProxyToTheQueuesThatAProxyChooses() throws Exception {
    String name = "pull-relay";
    broker.createTopic(name, 5);
    broker.createGroup(name, false);
    List<String> groups = IntStream.range(0, 20).mapToObj(number -> "order-" + number).toList();
    try (Lanekeeper keeper =
            library()
                .set("mode", "pull")
                .relay()
                .consumer(name, name, consumer -> consumer.handler((_, _) -> Optional.empty()))
                .build();
        Sender proxy = new Sender(broker.endpoints(), name)) {
      keeper.start();
      for (String group : groups) {
        OutboxMessage created =
            OutboxMessage.builder(name, group, "created", "{}".getBytes(UTF_8)).build();
        Jdbi.create(database.url()).useTransaction(handle -> keeper.outbox().send(handle, created));
      }
      await()
          .atMost(TIMEOUT)
          .until(() -> database.query("select event_id from inbox").size() == 20);
      groups.forEach(group -> proxy.send(group, 2, "paid", "{}"));
      await()
          .atMost(TIMEOUT)
          .until(() -> database.query("select event_id from inbox").size() == 40);
    }

    assertThat(database.query("select distinct concat(message_group, queue_name) from inbox"))
        .hasSize(20);
  }

  @Incident("the-outbox-is-stuck")
  @Test
  void normalTopicThatAProxyRefusesIsReportedAndThenRelayedByQueue() throws Exception {
    String name = "pull-normal";
    broker.createNormalTopic(name);
    broker.changeQueues(name, 4);
    broker.createGroup(name, false);
    MeterRegistry registry = new SimpleMeterRegistry();
    ClientConfiguration proxy =
        ClientConfiguration.newBuilder().setEndpoints(broker.endpoints()).enableSsl(false).build();
    try (Lanekeeper keeper = library().broker(proxy).meterRegistry(registry).relay().build()) {
      keeper.start();
      Jdbi.create(database.url())
          .useTransaction(handle -> {
            for (int number = 0; number < 30; number++) {
              keeper.outbox().send(handle, name, "order-" + number % 10, "step", "{}");
            }
          });
      await().atMost(TIMEOUT).until(() -> outboxGauge(registry, "failed.sends") > 0);
      assertThat(outboxGauge(registry, "unsent")).isEqualTo(30);
      assertThat(keeper.outboxHealth().get(0).lastError().orElseThrow())
          .contains("does not take FIFO messages", "without a proxy");
    }

    Map<String, List<Long>> applied = new ConcurrentHashMap<>();
    MessageHandler handler =
        (message, _) -> {
          applied
              .computeIfAbsent(message.messageGroup(), _ -> new CopyOnWriteArrayList<>())
              .add(message.sequence().orElseThrow());
          return Optional.empty();
        };
    try (Lanekeeper keeper =
        library()
            .set("mode", "pull")
            .meterRegistry(registry)
            .relay()
            .consumer(name, name, consumer -> consumer.handler(handler))
            .build()) {
      keeper.start();
      await()
          .atMost(TIMEOUT)
          .until(() -> database.query("select event_id from inbox").size() == 30);
      await().atMost(TIMEOUT).until(() -> outboxGauge(registry, "unsent") == 0);
    }

    assertThat(applied.values()).hasSize(10).containsOnly(List.of(1L, 2L, 3L));
    assertThat(database.query("select distinct concat(message_group, queue_name) from inbox"))
        .hasSize(10);
    assertThat(database.query("select distinct queue_name from inbox")).hasSizeGreaterThan(1);
  }

  private static double outboxGauge(MeterRegistry registry, String name) {
    return registry.get("lanekeeper.outbox." + name).gauge().value();
  }

  /** The next worker could not verify an offset that is beyond the bookmark. */
  @Test
  void brokerGetsNoOffsetWhileItsBookmarkCannotBeWritten() throws Exception {
    database.execute("alter table queue_bookmark add constraint refused check (false)");
    try (PlainStream stream = new PlainStream(folder, broker, "pull-bookmark", 1, database);
        RunningProgram worker = stream.worker(PULL)) {
      sendAndAwait(stream);
      worker.awaitLog(TIMEOUT, "cannot use the table queue_bookmark");
      assertThat(lag("pull-bookmark")).isGreaterThanOrEqualTo(20);

      database.execute("alter table queue_bookmark drop constraint refused");
      await().atMost(TIMEOUT).until(() -> lag("pull-bookmark") == 0);
    }
  }

  @Test
  void wrongSetUpIsExplained() throws IOException {
    broker.createTopic("pull-errors", 1);
    Programs programs = new Programs(folder, broker, "pull-errors", "pull-errors");

    assertFails(programs.operate(database, "doctor", PULL), 64, "pull mode needs --name-server");
    assertFails(programs.run(database, PULL), 78, "consumer group 'pull-errors' does not exist");
    assertFails(
        programs.run(database, PULL, "--namespace=none"), 69, "topic 'pull-errors' does not exist");
    broker.createGroup("pull-errors", false);
    assertFails(
        programs.run(database, PULL, "--sql-filter=a = = 1"),
        78,
        "--sql-filter is not valid SQL92");
    assertFails(
        programs.run(database, PULL, "--preflight=off", "--sql-filter=a = = 1"),
        78,
        "--sql-filter is not valid SQL92");
    broker.createGroup("pull-errors-simple", true);
    assertFails(
        new Programs(folder, broker, "pull-errors", "pull-errors-simple")
            .run(database, nameServer, "--sql-filter=a = = 1"),
        78,
        "--sql-filter is not valid SQL92");
    try (ClosedPort closed = new ClosedPort()) {
      assertFails(
          programs.run(database, PULL, "--name-server=" + closed.address()),
          69,
          "no answer from NameServer");
    }
  }

  private interface ConnectionCheck {
    void run() throws SQLException;
  }

  private Lanekeeper.Builder library() {
    return library(() -> {});
  }

  private Lanekeeper.Builder library(ConnectionCheck beforeConnecting) {
    PGSimpleDataSource dataSource =
        new PGSimpleDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            beforeConnecting.run();
            return super.getConnection();
          }
        };
    dataSource.setUrl(database.url());
    return Lanekeeper.builder(dataSource)
        .set("migrate", "true")
        .set("name-server", broker.nameServer());
  }

  private long lag(String name) {
    return ((LocalTestBroker) broker).lag(name, name);
  }

  private static void sendUntil(PlainStream stream, Random random, BooleanSupplier condition) {
    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(300))
        .until(() -> {
          stream.sendMixed(2, random);
          return condition.getAsBoolean();
        });
  }

  private static void sendAndAwait(PlainStream stream) {
    for (int i = 0; i < 20; i++) {
      stream.send("order-" + i % 5, "finish");
    }
    await().atMost(TIMEOUT).until(() -> stream.pending() == 0);
  }

  private static String succeed(ProgramResult result) {
    assertThat(result.exitCode()).as(result.stdout() + result.stderr()).isZero();
    return result.stdout();
  }

  private static void assertFails(ProgramResult result, int exitCode, String text) {
    assertThat(result.stderr()).contains(text);
    assertThat(result.exitCode()).as(result.stderr()).isEqualTo(exitCode);
  }
}
