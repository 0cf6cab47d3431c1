package dev.lanekeeper.e2e.sending;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.OnceAndInOrder;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.WireSender;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The Sequential Convoy: ledger messages are split into operations, which a worker applies. */
@ExtendWith(BrokerExtension.class)
class SplitIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder = Path.of("");

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  @Tag("long")
  void operationsAreAppliedOnceAndInOrderAfterSplitIsStoppedAndKilled(TestBroker broker)
      throws Exception {
    Programs programs = programs(broker, "split");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(40, 40, 11);
    Path file = ledger.write(folder.resolve("ledger.csv"));
    ProgramResult batch =
        programs.producerTool("batch", "--ledger-topic", "split-in", "--records", "400", "" + file);
    assertThat(batch.exitCode()).as(batch.stderr()).isZero();

    try (RunningProgram worker = programs.worker(database)) {
      try (JavaProcess first = programs.startProducerTool(split("split"))) {
        awaitApplied(database, 20, first);
        first.terminate();
        ProgramResult stopped = first.await(Duration.ofSeconds(30));
        assertThat(stopped.exitCode()).as(stopped.stderr()).isZero();
      }
      int before = database.applied();
      assertThat(before).isLessThan(ledger.size());
      try (JavaProcess second = programs.startProducerTool(split("split"))) {
        awaitApplied(database, before + 20, second);
        second.kill();
      }
      assertThat(database.applied()).isLessThan(ledger.size());
      ProgramResult last =
          programs.producerTool(split("split", "--until-idle", "20s", "--in-flight", "8"));

      assertThat(last.exitCode()).as(last.stderr()).isZero();
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(300))
          .until(() -> database.applied() >= ledger.size());
      worker.terminate();
      assertThat(worker.await(Duration.ofSeconds(60)).exitCode()).isZero();
    }
    OnceAndInOrder.check(database, ledger);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void invalidLedgerMessageStaysInTheQueueUntilItIsLeftOut(TestBroker broker) throws Exception {
    Programs programs = programs(broker, "split-wrong");
    String id = sendInvalid(broker, "split-wrong-in");

    ProgramResult refused = programs.producerTool(split("split-wrong"));

    assertThat(refused.exitCode()).as(refused.stderr()).isEqualTo(65);
    assertThat(refused.stderr())
        .contains("ledger message " + id + ": line 1 (record 2): amount \"1,5\": decimal comma")
        .contains("run split with --leave-out " + id);
    assertThat(folder.resolve("ledger-message-" + id + ".json")).exists();
    ProgramResult leftOut =
        programs.producerTool(
            split("split-wrong", "--leave-out", id, "--until-idle", "15s", "--output", "json"));
    assertThat(leftOut.exitCode()).as(leftOut.stderr()).isZero();
    assertThat(leftOut.stdout())
        .contains("\"left_out_messages\":1")
        .contains("\"ledger_messages\":0");
  }

  private Programs programs(TestBroker broker, String name) {
    broker.createTopic(name + "-in", 2);
    broker.createGroup(name + "-in", true);
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    return new Programs(folder, broker, name, name);
  }

  private String[] split(String name, String... more) {
    String[] arguments = {
      "split",
      "--ledger-topic",
      name + "-in",
      "--group",
      name + "-in",
      "--topic",
      name,
      "--invisible-time",
      "10s",
      "--refused-dir",
      folder.toString()
    };
    String[] all = new String[arguments.length + more.length];
    System.arraycopy(arguments, 0, all, 0, arguments.length);
    System.arraycopy(more, 0, all, arguments.length, more.length);
    return all;
  }

  private static void awaitApplied(LedgerDatabase database, int operations, JavaProcess split) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> {
          if (!split.isAlive()) {
            throw new AssertionError(split.stderr());
          }
          return database.applied() > operations;
        });
  }

  /** Sends a ledger message that 'batch' would refuse; returns its id. */
  private static String sendInvalid(TestBroker broker, String topic) throws Exception {
    String body =
        """
        [{"op":"create","order_id":"A","txn_id":"t1","seq":1,"amount":1,"currency":"EUR"},\
        {"op":"add","order_id":"A","txn_id":"t2","seq":2,"amount":"1,5","currency":"EUR"}]
        """;
    ClientServiceProvider client = ClientServiceProvider.loadService();
    try (Producer producer =
        client
            .newProducerBuilder()
            .setClientConfiguration(WireSender.configuration(broker))
            .setTopics(topic)
            .build()) {
      return producer
          .send(
              client
                  .newMessageBuilder()
                  .setTopic(topic)
                  .setMessageGroup("ledger")
                  .setBody(body.getBytes(UTF_8))
                  .build())
          .getMessageId()
          .toString();
    }
  }
}
