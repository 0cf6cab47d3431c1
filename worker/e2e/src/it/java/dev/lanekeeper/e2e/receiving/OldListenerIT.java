package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ClassicProducer;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Workers in pull mode share their consumer group with a classic listener that writes the same
 * table.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class OldListenerIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String PULL = "--mode=pull";

  private final String name = "listener-" + UUID.randomUUID();
  private final DefaultMQPushConsumer listener = new DefaultMQPushConsumer(name);
  private final AtomicInteger appliedByListener = new AtomicInteger();
  private final Path folder;
  private final LocalTestBroker broker;
  private final LedgerDatabase database;
  private final PlainStream stream;

  OldListenerIT(@TempDir Path folder, TestBroker broker) throws Exception {
    listener.setNamesrvAddr(broker.nameServer());
    listener.setHeartbeatBrokerInterval(3000);
    listener.setPersistConsumerOffsetInterval(500);
    listener.setAwaitTerminationMillisWhenShutdown(TIMEOUT.toMillis());
    listener.setConsumeThreadMin(2);
    listener.subscribe(name, "*");
    this.folder = folder;
    this.broker = (LocalTestBroker) broker;
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.stream = new PlainStream(folder, broker, name, 4, database);
  }

  @AfterEach
  void close() throws IOException {
    listener.shutdown();
    stream.close();
  }

  @Test
  void workerThatSeesTheListenerTakesOverWithoutASetting() throws Exception {
    startOrderedListener();
    sendToAllQueues();

    try (RunningProgram worker = stream.worker(PULL)) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      listener.shutdown();
      sendToAllQueues();
    }
  }

  @Test
  void workerKeepsNoQueueOfAConcurrentListener() throws Exception {
    try (RunningProgram worker = stream.worker(PULL)) {
      sendToAllQueues();
      listener.registerMessageListener(
          (MessageListenerConcurrently)
              (messages, _) -> apply(messages, ConsumeConcurrentlyStatus.CONSUME_SUCCESS));
      listener.start();
      worker.awaitLog(TIMEOUT, "is a concurrent listener");

      sendToAllQueues();
      assertThat(appliedByListener).hasValueBetween(1, 19);
      listener.shutdown();
      sendToAllQueues();
    }
  }

  /** The listener's other messages have no inbox rows, so a rewind would apply them again. */
  @SuppressWarnings("deprecation") // Only the offset store shows that the listener has a queue.
  @Test
  void doctorAdvisesNoRewindForTheRetriesOfAListener() throws Exception {
    String retryTopic = "%RETRY%" + name;
    listener.registerMessageListener(
        (MessageListenerConcurrently) (_, _) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
    listener.setPollNameServerInterval(1000);
    listener.start();
    await()
        .atMost(TIMEOUT)
        .until(() -> !listener.getOffsetStore().cloneOffsetTable(retryTopic).isEmpty());
    listener.shutdown();
    try (ClassicProducer producer = new ClassicProducer(broker.nameServer(), retryTopic)) {
      producer.send("plain", "failed", "finish");
    }

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(
                    stream
                        .programs()
                        .operate(database, "doctor", PULL, "--name-server=" + broker.nameServer())
                        .stdout())
                .containsIgnoringWhitespaces("1 message in " + retryTopic, "do not rewind"));
  }

  @Test
  void deferredMessagesAreFinishedBeforeAnOrderedListenerGetsTheirQueue() throws Exception {
    Path service = folder.resolve("service");
    try (RunningProgram worker =
            stream.worker(
                PULL, "--backoff-max=200ms", "--outage-threshold=10m", "--drain-timeout=2m");
        HealthWatch health = HealthWatch.of(worker)) {
      deferBehind("service " + service);
      startOrderedListener();
      worker.awaitLog(TIMEOUT, "until the takeover is complete");

      worker.terminate();
      await().atMost(TIMEOUT).until(() -> !health.isReady());
      stream.send("slow", "finish");
      Files.createFile(service);

      assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isZero();
      assertThat(stream.deferred()).isZero();
      stream.awaitApplied();
    }
  }

  @Test
  void lastWorkerWarnsOfTheMessagesThatItCannotFinish() throws Exception {
    Path log = folder.resolve("client-log");
    try (RunningProgram worker =
        stream.workerProcess( // The client's log belongs to the JVM.
            Jars.worker(),
            PULL,
            "--drain-timeout=10s",
            "--max-attempts=1000",
            "--client-log-level=info",
            "--client-log-dir=" + log)) {
      deferBehind("throw");

      worker.terminate();

      assertThat(worker.await(TIMEOUT).stderr())
          .contains("stops with 21 deferred messages", "wait until lanekeeper_deferred is 0");
      assertThat(log.resolve("rocketmq-classic-client.log"))
          .content()
          .isNotEmpty()
          .doesNotContain("body=", "persistAll");
    }
  }

  @Test
  void goingBackAndForwardAgainRepeatsNothing() throws Exception {
    try (RunningProgram first = stream.worker(PULL);
        RunningProgram second = stream.worker(PULL)) {
      first.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      second.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      sendToAllQueues();
      deferBehind("sleep 5000");
      first.terminate();
      second.terminate();
      first.await(TIMEOUT);
      second.await(TIMEOUT);
      assertThat(stream.deferred()).isZero();
    }
    startOrderedListener();
    sendToAllQueues();
    listener.shutdown();

    try (RunningProgram worker = stream.worker(PULL, "--on-lost-commits=rewind")) {
      worker.awaitLog(
          TIMEOUT,
          "The consumer group is paused;",
          "has another listener consumed this group meanwhile?");
      await("time for a rewind")
          .during(Duration.ofSeconds(5))
          .atMost(TIMEOUT)
          .until(() -> !database.query("select cause from commit_loss").isEmpty());

      stream.programs().operate(database, "resume", "--accept-loss", "--reason=listener");
      sendToAllQueues();
    }
  }

  private void deferBehind(String step) {
    stream.send("slow", step);
    IntStream.range(0, 20).forEach(_ -> stream.send("slow", "sleep 20"));
    await().atMost(TIMEOUT).until(() -> stream.deferred() == stream.pending());
  }

  private void sendToAllQueues() {
    IntStream.range(0, 20).forEach(i -> stream.send("order-" + i, "finish"));
    await().atMost(TIMEOUT).until(() -> broker.lag(name, name) == 0);
    stream.awaitApplied();
  }

  private void startOrderedListener() throws MQClientException {
    listener.registerMessageListener(
        (MessageListenerOrderly) (messages, _) -> apply(messages, ConsumeOrderlyStatus.SUCCESS));
    listener.start();
  }

  private <T> T apply(List<MessageExt> messages, T success) {
    for (MessageExt message : messages) {
      appliedByListener.incrementAndGet();
      database.execute(
          "insert into done (message_group, id, part) values ('%s', '%s', 1)"
              .formatted(
                  message.getProperty(MessageConst.PROPERTY_SHARDING_KEY), message.getKeys()));
    }
    return success;
  }
}
