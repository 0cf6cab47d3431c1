package dev.lanekeeper.e2e.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Step 1 in the set-ups of public services, judged by the service's own table. */
@Execution(ExecutionMode.CONCURRENT)
class StepOneIT {
  private static final String PAID = "result where shape = 'paid'";
  private static final String BY_CUSTOMER = "--group-key=json:/customer";
  private static final String TABLES =
      "select tablename from pg_tables where schemaname = 'public'";

  /** The usual broker of the tests drops a frozen client after 20 seconds. */
  @AutoClose
  private static final LocalTestBroker broker =
      LocalTestBroker.startWith(LocalTestBroker.STOCK_CLIENT_TIMEOUT);

  private final String topic = "step-one-" + UUID.randomUUID();
  private final Path folder;

  @AutoClose private final ListenerService service;

  StepOneIT(@TempDir Path folder) {
    this.folder = folder;

    this.service = new ListenerService(folder, broker, topic, "step-one");
    broker.createGroup(topic, false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"step-one", "step-two"})
  void frozenCallsAreNotOvertaken(String otherProfile) throws Exception {
    Path gate = folder.resolve("gate");
    createTopicWith(24, i -> new Payment("c" + i % 8, i / 8 + 1));
    JavaProcess frozen = service.start(BY_CUSTOMER, "--gate=" + gate);
    service.awaitCount(8, "result where shape = 'started'");
    service.start(
        BY_CUSTOMER, "--spring.profiles.active=" + otherProfile, "--lanekeeper.sequence-rule=none");
    service.awaitReady();

    frozen.suspend();
    await()
        .during(Duration.ofSeconds(45))
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> service.rows("select 1 from " + PAID).isEmpty());
    service.awaitCount(1, "worker where gone_at is not null");
    Files.createFile(gate);
    frozen.resume();

    service.awaitCount(8, PAID + " and detail = '3'");
    assertThat(
            service.rows(
                "select string_agg(detail, '' order by id) from " + PAID + " group by name"))
        .allMatch(numbers -> numbers.matches("11?23"));
  }

  @Test
  void concurrentListenerWaitsForItsTopicAndPassesBrokenPayments() throws Exception {
    JavaProcess process = service.start("--group-key=message");
    SpringService.awaitOutput(process, "WARN.*cannot start yet.*" + topic);
    SpringService.awaitOutput(process, "ready: ");

    createTopicWith(200, i -> new Payment(i % 100 == 5 ? "broken" : "c", i));

    service.awaitCount(198, PAID);
  }

  @Test
  void retriesOfTheOldListenerAreAppliedAlsoIfTheyArriveLater() throws Exception {
    createTopicWith(21, i -> new Payment("c", i));
    MessageExt late = failAllButTheFirst(21);

    JavaProcess process = service.start();
    service.awaitCount(20, PAID);
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), topic)) {
      producer.sendBack(late, topic);
    }

    service.awaitCount(21, PAID);
    assertThat(service.rows("select 1 from inbox where queue_offset is not null"))
        .as("messages from the topic itself")
        .isEmpty();
    assertThat(service.rows("select 1 from message_group where origin_queue is not null"))
        .as("groups in which a retry could count as overtaken")
        .isEmpty();
    assertThat(process.stdout())
        .contains("from the old listener's retry topic")
        .doesNotContain("ERROR")
        .containsOnlyOnce("now each queue is one group");
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.9.4", "5.0.0"})
  void oldOrMixedClientStopsTheStartWithLinesForThePom(String version) throws Exception {
    ProgramResult result =
        service.startWith(Jars.classicClient(version)).await(SpringService.TIMEOUT);

    assertThat(result.exitCode()).isOne();
    assertThat(result.stdout())
        .contains(
            "rocketmq-client=" + version,
            "<dependencyManagement>",
            "<artifactId>rocketmq-acl</artifactId><version>5.3.2</version>");
  }

  @ParameterizedTest
  @ValueSource(strings = "--lanekeeper.datasource.url=${plain-url}")
  void shardsGetNoneOfOurTables(String separatePool) throws Exception {
    createTopicWith(10, i -> new Payment("c", i));

    startSharded(separatePool);

    service.awaitCount(10, PAID);
    assertThat(service.rows(TABLES)).containsOnly("result", "visit");
  }

  @Tag("long")
  @Test
  void shardsGetNoneOfOurTablesWithAPlainPoolBean() throws Exception {
    shardsGetNoneOfOurTables("--pool=plain");
  }

  @Tag("long")
  @Test
  void shardsAloneStopTheStartAndNameTheProperty() throws Exception {
    ProgramResult result = startSharded("--pool=").await(SpringService.TIMEOUT);

    assertThat(result.exitCode()).isOne();
    assertThat(result.stdout()).contains("is ShardingSphere's", "lanekeeper.datasource.url");
    assertThat(service.rows(TABLES)).containsOnly("result", "visit");
  }

  private JavaProcess startSharded(String property) throws IOException {
    Path shards =
        Files.writeString(
            folder.resolve("shards.yaml"),
            """
            dataSources:
              shard:
                dataSourceClassName: com.zaxxer.hikari.HikariDataSource
                jdbcUrl: %s
                username: postgres
                maximumPoolSize: 4
            rules:
              - !SINGLE
                tables: ["*.*.*"]
            """
                .formatted(service.url));

    return service.startWith(
        Jars.shardingSphere(),
        "--spring.profiles.active=step-one,sharded",
        "--shards=" + shards,
        "--plain-url=" + TestDatabases.newUrl(DatabaseProduct.POSTGRESQL),
        property);
  }

  /** Runs a concurrent listener until its offsets are stored, and returns its first message. */
  private MessageExt failAllButTheFirst(int messages) throws Exception {
    List<MessageExt> received = new CopyOnWriteArrayList<>();
    DefaultMQPushConsumer listener = new DefaultMQPushConsumer(topic);
    listener.setNamesrvAddr(broker.nameServer());
    listener.setMqClientApiTimeout(30_000);
    listener.setPersistConsumerOffsetInterval(500);
    listener.setAwaitTerminationMillisWhenShutdown(30_000);
    listener.subscribe(topic, "*");
    listener.registerMessageListener(
        (MessageListenerConcurrently)
            (shipment, context) -> {
              received.addAll(shipment);
              context.setDelayLevelWhenNextConsume(3); // Ten seconds.
              return shipment.contains(received.get(0))
                  ? ConsumeConcurrentlyStatus.CONSUME_SUCCESS
                  : ConsumeConcurrentlyStatus.RECONSUME_LATER;
            });
    listener.start();
    try {
      await()
          .atMost(SpringService.TIMEOUT)
          .until(() -> received.size() >= messages && broker.lag(topic, topic) == 0);
    } finally {
      listener.shutdown();
    }
    return received.get(0);
  }

  private record Payment(String customer, int number) {}

  private void createTopicWith(int count, IntFunction<Payment> payments) throws Exception {
    broker.createNormalTopic(topic);
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), topic)) {
      for (int i = 0; i < count; i++) {
        Payment payment = payments.apply(i);
        producer.sendOrderly(payment.customer(), JsonMapper.shared().writeValueAsString(payment));
      }
    }
  }
}
