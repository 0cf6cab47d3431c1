package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A database meets a consumer group that it does not know. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class GroupStartIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int CONFIGURATION = 78;
  private static final String[] THREE_CASES = {
    "database or schema is wrong", "needs --name-server", "--start-from set to current"
  };

  private final String name = "start-" + UUID.randomUUID();
  private final Path folder;
  private final LocalTestBroker broker;
  private final String nameServer;
  private final LedgerDatabase database;
  private final List<PlainStream> streams = new ArrayList<>();

  GroupStartIT(@TempDir Path folder, TestBroker broker) {
    this.folder = folder;
    this.broker = (LocalTestBroker) broker;
    this.nameServer = "--name-server=" + broker.nameServer();
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
  }

  @AfterEach
  void close() throws IOException {
    for (PlainStream stream : streams) {
      stream.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--mode=simple", "--mode=pull"})
  void addedSchemaStopsTheStartEvenWithAFilter(String mode) throws Exception {
    PlainStream stream = stream(1);
    applyAndStop(stream, stream.worker(mode, nameServer, "--tags=plain"));
    stream.send("A", "finish");

    assertThat(refusal(stream.worker(mode, nameServer, "--tags=plain", "--schema=other")))
        .contains(THREE_CASES);

    assertThat(stream.pending()).isOne();
    assertThat(broker.lag(name, name)).isOne();
  }

  @Incident("the-start-of-a-queue-is-unknown")
  @ParameterizedTest
  @ValueSource(strings = {"--mode=simple", "--mode=push"})
  void takeoverWithoutANameServerPausesUntilItIsDeclared(String mode) throws Exception {
    PlainStream stream = stream(1);
    IntStream.range(0, 3).forEach(_ -> stream.sendUnexpected("old", "plain", "finish"));
    broker.storeOffset(name, name, 3);
    stream.send("A", "finish");

    try (RunningProgram worker = stream.worker(mode, "--invisible-time=10s")) {
      worker.awaitEvent(TIMEOUT, LogEvent.CONSUMER_PAUSED);
      worker.awaitLog(TIMEOUT, THREE_CASES);
      stop(worker);
    }
    assertThat(stream.pending()).isOne();
    assertThat(broker.lag(name, name)).isOne();

    applyAndStop(stream, stream.worker(mode, "--start-from=current"));
    assertThat(stream.applied("old")).isEmpty();
  }

  @Test
  void queueThatWasQuietSinceATakeoverByAnOlderVersionContinues() throws Exception {
    PlainStream stream = stream(1);
    stream.sendUnexpected("old", "plain", "finish");
    broker.storeOffset(name, name, 1);
    database.execute(
        "insert into topic_checkpoint (consumer_group, topic, scanned_at) values ('%s', '%s', now())"
            .formatted(name, name));

    applyAndStop(stream, stream.worker(nameServer));

    assertThat(stream.applied("old")).isEmpty();
  }

  @Test
  void nonTransactionalListenerAcceptsTheOffsets() throws Exception {
    PlainStream stream = stream(1);
    stream.sendUnexpected("old", "plain", "finish");
    broker.storeOffset(name, name, 1);
    stream.send("new", "finish");
    List<String> groups = new CopyOnWriteArrayList<>();
    NonTransactionalHandler listener = message -> groups.add(message.messageGroup());

    try (ApplicationPool pool = pool();
        Lanekeeper keeper = pulling(pool, listener)) {
      keeper.start();
      await().atMost(TIMEOUT).until(() -> groups.size() == 1 && broker.lag(name, name) == 0);
    }
  }

  @Test
  void firstStartThatFailsInTheSetUpLeavesTheStartOpen() throws Exception {
    PlainStream stream = stream(1);
    stream.sendUnexpected("old", "plain", "finish");
    MessageHandler broken =
        new MessageHandler() {
          @Override
          public List<String> setUpStatements() {
            return List.of("create table mistyped (");
          }

          @Override
          public Optional<String> handle(Message message, Handle handle) {
            return Optional.empty();
          }
        };
    try (ApplicationPool pool = pool();
        Lanekeeper keeper = pulling(pool, broken)) {
      assertThatThrownBy(keeper::start).hasMessageContaining("mistyped");
    }

    applyAndStop(stream, stream.worker("--mode=pull", nameServer, "--start-from=end"));

    assertThat(stream.applied("old")).isEmpty();
  }

  @Test
  void renamedGroupNeedsAStartAndItsRewindStopsThere() throws Exception {
    String before = "--to=" + Instant.now().minus(Duration.ofMinutes(10));
    PlainStream stream = stream(1);
    applyAndStop(stream, stream.worker());
    broker.createGroup(name + "-new", true);
    Programs renamed = new Programs(folder, broker, name, name + "-new");

    assertThat(refusal(renamed.worker(database, stream.withHandler(nameServer))))
        .contains(name + " has already received", "--start-from to end", "--start-from to first");

    applyAndStop(
        stream, renamed.worker(database, stream.withHandler(nameServer, "--start-from=end")));
    ProgramResult rewind = renamed.operate(database, "rewind", before, nameServer, "--reason=test");
    assertThat(rewind.exitCode()).as(rewind.stderr()).isZero();
    assertThat(rewind.stderr()).contains("stops where the inbox begins", "3 earlier messages");
    assertThat(broker.lag(name + "-new", name)).isEqualTo(3);
    applyAndStop(stream, renamed.worker(database, stream.withHandler()));

    // Version 1.2.0 has recorded no start.
    database.execute("update topic_checkpoint set start_from = null");
    database.execute("update queue_checkpoint set start_offset = null");
    renamed.operate(database, "rewind", before, nameServer, "--reason=test");
    assertThat(broker.lag(name + "-new", name)).isEqualTo(6);

    renamed.operate(database, "rewind", before, nameServer, "--reason=test", "--force");
    assertThat(broker.lag(name + "-new", name)).isEqualTo(9);
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, true"})
  void twoFirstWorkersOf32QueuesDoNotPause(boolean hasNameServer, boolean hasFilter)
      throws Exception {
    PlainStream stream = stream(32);
    for (int i = 0; i < 100; i++) {
      if (hasFilter) {
        stream.sendUnexpected("order-" + i % 50, "other", "finish");
      }
      stream.send("order-" + i % 50, "finish");
    }
    String[] options =
        Stream.of(
                "--receive-batch=1",
                hasNameServer ? nameServer : "",
                hasFilter ? "--tags=plain" : "")
            .filter(option -> !option.isEmpty())
            .toArray(String[]::new);

    try (RunningProgram first = stream.worker(options);
        RunningProgram second = stream.worker(options)) {
      first.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      second.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      stream.awaitApplied();
      stop(first);
      stop(second);
    }

    assertThat(database.query("select evidence from commit_loss")).isEmpty();
  }

  private ApplicationPool pool() {
    return ApplicationPool.open(ApplicationPool.Kind.HIKARI, database.url(), 4);
  }

  private Lanekeeper pulling(ApplicationPool pool, MessageHandler handler) {
    return Lanekeeper.builder(pool.dataSource())
        .set("mode", "pull")
        .set("name-server", broker.nameServer())
        .consumer(name, name, consumer -> consumer.handler(handler))
        .build();
  }

  private PlainStream stream(int queues) throws Exception {
    streams.add(new PlainStream(folder, broker, name, queues, database));
    return streams.getLast();
  }

  /** Sends three messages to a worker, and stops it when it has applied all that were sent. */
  private void applyAndStop(PlainStream stream, RunningProgram worker) throws InterruptedException {
    try (worker) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      IntStream.range(0, 3).forEach(_ -> stream.send("A", "finish"));
      stream.awaitApplied();
      stop(worker);
    }
  }

  private static void stop(RunningProgram worker) throws InterruptedException {
    worker.terminate();
    assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isZero();
  }

  private static String refusal(RunningProgram worker) throws InterruptedException {
    try (worker) {
      assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isEqualTo(CONFIGURATION);
      return worker.stderr();
    }
  }
}
