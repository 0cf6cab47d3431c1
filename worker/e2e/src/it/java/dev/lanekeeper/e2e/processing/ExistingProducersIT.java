package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.example.steps.ArrivalsHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Consumes the streams of Spring's RocketMQTemplate, Canal and Debezium from NORMAL topics. With
 * {@code -Plong}, each stream runs in every mode, and its first worker is killed.
 */
@ExtendWith(BrokerExtension.class)
class ExistingProducersIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final int QUEUES = 4;

  /** A stream with its number of wanted messages, and its settings from the manual. */
  private enum Source {
    ORDERS(200, "--dedup-key json:/id --tags step"),
    CANAL(408, "--dedup-key message-id --type-key json:/type --ignore-types null"),
    DEBEZIUM(
        442,
        "--dedup-key message-id --group-key key --sequence-key json:/ts_ns --sequence-rule rising");

    private final int messages;
    private final String options;

    Source(int messages, String options) {
      this.messages = messages;
      this.options = options;
    }
  }

  @TempDir Path folder = Path.of("");

  private final List<RunningProgram> processes = new ArrayList<>();

  @AfterEach
  void stopProcesses() {
    processes.forEach(RunningProgram::close);
  }

  @Test
  void streamsProduceTheExpectedRows(TestBroker broker) throws Exception {
    List<Run> runs =
        List.of(
            new Run(broker, Source.ORDERS, "push"),
            new Run(broker, Source.CANAL, "simple"),
            new Run(broker, Source.DEBEZIUM, "simple"));
    runs.forEach(Run::startWorker);
    send(broker, runs);

    runs.forEach(Run::assertExpectedRows);
    processes.get(0).awaitLog(TIMEOUT, "gives more parallelism", "leave gaps");
    assertThat(runs.get(0).database.query("select name from message_group")).hasSize(QUEUES);
    processes.get(2).awaitLog(TIMEOUT, "stale: ");
  }

  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#modes")
  @Tag("long")
  void streamsSurviveTheKillOfTheirWorker(String mode, TestBroker broker) throws Exception {
    List<Run> runs = new ArrayList<>();
    for (Source source : Source.values()) {
      runs.add(new Run(broker, source, mode));
    }
    List<RunningProgram> victims = runs.stream().map(Run::startDyingWorker).toList();
    send(broker, runs);
    // A second worker could take all messages, so that the first one would never reach its fault.
    await().atMost(TIMEOUT).until(() -> victims.stream().noneMatch(RunningProgram::isAlive));
    runs.forEach(run -> assertThat(run.database.query("select 1 from inbox")).isNotEmpty());
    runs.forEach(Run::startWorker);

    runs.forEach(Run::assertExpectedRows);
  }

  private void send(TestBroker broker, List<Run> runs) throws InterruptedException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-Duser.home=" + folder,
                "-Drocketmq.name-server=" + ((LocalTestBroker) broker).nameServer(),
                "-Drocketmq.producer.group=shop",
                "-Drocketmq.producer.send-message-timeout=30000",
                "-jar",
                Jars.springProducer().toString()));
    for (Run run : runs) {
      String source = run.source.name().toLowerCase(Locale.ROOT);
      arguments.add(run.name);
      arguments.add(run.source == Source.ORDERS ? source : RecordedStream.file(source).toString());
    }
    try (JavaProcess producer = JavaProcess.start(folder, Map.of(), arguments)) {
      ProgramResult result = producer.await(TIMEOUT);
      assertThat(result.exitCode()).as(result.stdout() + result.stderr()).isZero();
    }
  }

  /** A stream with its own topic, consumer group and database. */
  private final class Run {
    private final String name = "stream-" + UUID.randomUUID();
    private final LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    private final Source source;
    private final Programs programs;
    private final String[] arguments;

    Run(TestBroker broker, Source source, String mode) throws IOException {
      assumeTrue(broker instanceof LocalTestBroker, "the producer needs the NameServer's port");
      this.source = source;
      broker.createNormalTopic(name);
      broker.changeQueues(name, QUEUES);
      broker.createGroup(name, true);
      programs = new Programs(folder, broker, name, name);

      List<String> all = new ArrayList<>(List.of(source.options.split(" ", -1)));
      all.addAll(List.of("--mode", mode, "--invisible-time=10s"));
      if (source == Source.ORDERS) {
        database.execute(ArrivalsHandler.CREATE_TABLE);
        all.addAll(
            List.of(
                "--handler=arrivals",
                "--handlers-path=" + StepsJar.build(folder, ArrivalsHandler.class)));
      } else {
        database.execute(
            Files.readString(Checkout.ROOT.resolve("worker/samples/mirror/mirror.sql")));
        all.addAll(List.of("--handler=mirror", "--handlers-path=" + Jars.mirrorHandler()));
      }
      arguments = all.toArray(String[]::new);
    }

    /** Starts a worker that dies between a commit and its acknowledgement. */
    RunningProgram startDyingWorker() {
      RunningProgram worker =
          programs
              .with(Map.of("JAVA_TOOL_OPTIONS", "-Dlanekeeper.fault=committed:5"))
              .workerProcess(database, arguments);
      processes.add(worker);
      return worker;
    }

    void startWorker() {
      processes.add(programs.worker(database, arguments));
    }

    void assertExpectedRows() {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(() ->
              assertThat(database.query("select count(*) from inbox"))
                  .as(() -> processes.stream().map(RunningProgram::stderr).toList().toString())
                  .containsExactly(Integer.toString(source.messages)));
      assertThat(database.query("select last_error from held_message")).isEmpty();
      if (source == Source.ORDERS) {
        assertThat(database.query("select id from arrival order by left(id, 2), number"))
            .isEqualTo(
                IntStream.range(0, source.messages)
                    .mapToObj(i -> "o" + i / 20 + "-" + (i % 20 + 1))
                    .toList());
      } else {
        assertThat(database.query("select id || '=' || qty from stock_copy order by id"))
            .isEqualTo(
                IntStream.rangeClosed(1, 40)
                    .mapToObj(id -> id + "=" + (source == Source.CANAL && id == 3 ? 12 : 10))
                    .toList());
      }
    }
  }
}
