package dev.lanekeeper.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.consumer.WorkerRules;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.TopicRegistration;
import dev.lanekeeper.core.store.deferred.DeferredMessage;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TopicQueues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** An application changes its way of sending, its group key, or its topics. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class ChangedSetupIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final String name = "changed-" + UUID.randomUUID();
  private final TestBroker broker;
  private final LedgerDatabase database;

  ChangedSetupIT(@TempDir Path folder, TestBroker broker) {
    this.broker = broker;
    database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table applied (number serial, id text)");
    broker.createNormalTopic(name);
    broker.createGroup(name, true);
  }

  @Test
  void outboxContinuesInTheQueuesOfSyncSendOrderly() throws Exception {
    broker.changeQueues(name, 5);
    List<String> customers =
        IntStream.range(0, 20).mapToObj(number -> "customer-" + number).toList();
    try (ClassicProducer old = new ClassicProducer(broker.nameServer(), name);
        Lanekeeper keeper =
            application("pull", name).set("relay-orderly-topics", name).relay().build()) {
      for (String customer : customers) {
        old.sendOrderly(customer, event(customer, 1));
        Jdbi.create(database.url())
            .useTransaction(
                handle -> keeper.outbox().send(handle, name, customer, "step", event(customer, 2)));
      }
      keeper.start();
      await().atMost(TIMEOUT).until(() -> applied().size() == 40);
    }

    customers.forEach(
        customer -> assertThat(applied()).containsSubsequence(customer + "/1", customer + "/2"));
    assertThat(database.query("select distinct concat(message_group, queue_name) from inbox"))
        .hasSize(20);
  }

  @Test
  void proxyCannotChooseTheQueuesOfSyncSendOrderly() {
    assertThatThrownBy(
            () -> application("simple", name).set("relay-orderly-topics", name).relay().build())
        .hasMessageContaining("a proxy chooses the queues");
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "pull"})
  void deferredMessagesOfTheOldGroupKeyAreAppliedFirst(String mode) throws Exception {
    database.use(jdbi -> {
      WorkerRules.record(
          jdbi, name, RecordedStream.rules("--dedup-key json:/id"), Spelling.COMMAND_LINE);
      jdbi.useTransaction(
          handle -> new DeferredMessages().add(handle, name, List.of(deferred(1), deferred(2))));
    });
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), name);
        Lanekeeper keeper = application(mode, name).build()) {
      producer.sendOrderly("ann", event("ann", 3));
      keeper.start();
      await().atMost(TIMEOUT).until(() -> applied().size() == 3);
    }

    assertThat(applied()).containsExactly("ann/1", "ann/2", "ann/3");
  }

  @Test
  void mistypedTopicIsNotRecorded() {
    try (Lanekeeper keeper = application("pull", name, "a-typo").build()) {
      assertThatThrownBy(keeper::start).hasMessageContaining("a-typo");
    }

    assertThat(database.query("select setting from consumer_rule")).isEmpty();
  }

  @Test
  void rewindWorksAgainAfterAMistypedTopicIsRemoved() throws Exception {
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), name);
        Lanekeeper keeper = application("pull", name).build()) {
      producer.sendOrderly("ann", event("ann", 1));
      keeper.start();
      await()
          .atMost(TIMEOUT)
          .until(() -> !database.query("select topic from queue_checkpoint").isEmpty());
      database.use(jdbi ->
          new TopicRegistration(new ConsumerNames(name), "typo", List.of(name, "typo"))
              .register(jdbi));
      assertThat(operate("topics remove " + name).stderr()).contains("a worker still has");
    }
    String rewind = "rewind --to-restore --dry-run --name-server " + broker.nameServer();
    assertThat(operate(rewind).exitCode()).isNotZero();

    assertThat(operate("topics remove typo").exitCode()).isZero();

    ProgramResult result = operate(rewind);
    assertThat(result.exitCode()).as(result.stderr()).isZero();
  }

  @Test
  void doctorFindsWriteQueuesThatNoConsumerReads() throws IOException {
    TopicQueues.set(broker, name, 2, 5);

    for (String mode : List.of("pull", "simple")) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              DoctorReport.of(
                      "--mode=" + mode,
                      "--topic=" + name,
                      "--group=" + name,
                      "--db=" + database.url(),
                      "--endpoints=" + broker.endpoints(),
                      "--name-server=" + broker.nameServer() + ";")
                  .assertFinding("warning", "topic", "3 write queues"));
    }
  }

  private Lanekeeper.Builder application(String mode, String... topics) {
    PGSimpleDataSource dataSource = new PGSimpleDataSource();
    dataSource.setUrl(database.url());
    Lanekeeper.Builder builder =
        Lanekeeper.builder(dataSource)
            .broker(
                ClientConfiguration.newBuilder()
                    .setEndpoints(broker.endpoints())
                    .enableSsl(false)
                    .build())
            .set("mode", mode)
            .set("name-server", broker.nameServer())
            .set("group-key", "json:/customer")
            .set("dedup-key", "json:/id");
    MessageHandler handler =
        (message, handle) -> {
          handle.execute("insert into applied (id) values (?)", message.dedupKey().id());
          return Optional.empty();
        };
    for (String topic : topics) {
      builder.consumer(topic, name, consumer -> consumer.handler(handler));
    }
    return builder;
  }

  /** Returns a message in the group of its queue, which waits for a retry. */
  private DeferredMessage deferred(int step) {
    return new DeferredMessage(
        Messages.inTopic(name, RecordedStream.plain("", event("ann", step))),
        new DedupKey(name, "ann/" + step),
        Duration.ZERO,
        Duration.ofSeconds(6));
  }

  private static String event(String customer, int step) {
    return "{\"customer\":\"%1$s\",\"id\":\"%1$s/%2$s\"}".formatted(customer, step);
  }

  private List<String> applied() {
    return database.query("select id from applied order by number");
  }

  private ProgramResult operate(String command) {
    return InProcessCommands.worker(
        List.of(
            (command + " --reason test --group " + name + " --db " + database.url())
                .split(" ", -1)));
  }
}
