package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A broker loses its last messages, and gives their offsets to new ones. All cases share one crash.
 */
class TruncatedQueuesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern COMMAND = Pattern.compile("(?m)^ +java -jar worker\\.jar (.+)$");
  private static final String PULL = "--mode=pull";

  /** The cases whose workers get signals. */
  private static final Set<String> FROZEN = Set.of("grown", "filtered");

  @TempDir Path folder = Path.of("");

  private final LocalTestBroker broker = LocalTestBroker.start();
  private final List<Case> cases = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    cases.forEach(each -> each.worker.terminate());
    for (Case each : cases) {
      each.worker.close();
      each.stream.close();
    }
    broker.close();
  }

  @Incident("a-broker-has-lost-messages")
  @Test
  void messagesThatTheBrokerAcceptsAfterwardsAreApplied() throws Exception {
    Case grown = new Case("grown", PULL, "--messages-per-transaction=32");
    Case filtered = new Case("filtered", PULL, "--tags=plain");
    Case stopped = new Case("stopped", PULL);
    Case simple = new Case("simple", "--invisible-time=10s");
    Case push = new Case("push", "--mode=push", "--until-idle=1h");
    cases.forEach(each -> each.send(10));
    cases.forEach(Case::awaitStored);
    Path snapshot = broker.snapshot();
    List.of(grown, stopped, simple, push).forEach(each -> each.send(30));
    // The lost end of this queue has no message that its worker has seen.
    IntStream.range(0, 30).forEach(_ -> filtered.stream.sendUnexpected("A", "other", "finish"));
    cases.forEach(Case::awaitStored);
    stopped.stop();
    grown.process().suspend();
    filtered.process().suspend();

    broker.crashBackTo(snapshot);
    // A replica copies offsets separately, so they can be newer than its messages.
    broker.storeOffset(stopped.name, stopped.name, 40);
    // The snapshot's offsets can be older, and a worker that has lost its lock continues there.
    List.of(grown, filtered).forEach(each -> broker.storeOffset(each.name, each.name, 10));
    List.of(grown, stopped, simple, push).forEach(each -> each.send(40));
    filtered.send(20);
    grown.process().resume();
    filtered.process().resume();
    stopped.start();

    cases.forEach(Case::awaitStored);
    for (Case each : List.of(grown, filtered, stopped)) {
      each.worker.awaitEvent(TIMEOUT, LogEvent.QUEUE_TRUNCATED);
      assertThat(each.worker.count(LogEvent.QUEUE_TRUNCATED)).isOne();
      // A send that has timed out can be stored twice.
      assertThat(each.worker.stderr()).containsPattern("from offset 4\\d to 1\\d");
    }
    try (HealthWatch health = HealthWatch.of(grown.worker)) {
      assertThat(health.metric("lanekeeper_queue_truncations_total")).isOne();
    }

    stopped.stop();
    grown.process().suspend();
    for (Case each : List.of(grown, stopped, simple, push)) {
      broker.deleteTopic(each.name);
      broker.createTopic(each.name, 1);
    }
    List.of(stopped, simple, push).forEach(each -> each.send(5));
    grown.send(60);
    grown.process().resume();
    stopped.start();

    cases.forEach(Case::awaitStored);
    List.of(grown, stopped)
        .forEach(each -> each.worker.awaitEvent(TIMEOUT, LogEvent.TOPIC_RECREATED));
    await()
        .atMost(TIMEOUT)
        .until(() ->
            !stopped
                .database
                .query("select 1 from queue_checkpoint where next_offset between 5 and 9")
                .isEmpty());
    assertThat(cases)
        .allSatisfy(
            each -> assertThat(each.database.query("select evidence from commit_loss")).isEmpty());
  }

  @Incident("a-broker-has-lost-messages")
  @Test
  void runbookFetchesWhatSimpleAndPushModeSkipBelowANewerOffset() throws Exception {
    Case simple = new Case("simple");
    Case push = new Case("push", "--mode=push");
    cases.forEach(each -> each.send(10));
    cases.forEach(Case::awaitStored);
    Path snapshot = broker.snapshot();
    Instant beforeTheCrash = Instant.now();
    cases.forEach(each -> each.send(12));
    cases.forEach(Case::awaitStored);
    simple.stop();
    push.stop();

    broker.crashBackTo(snapshot);
    cases.forEach(each -> broker.storeOffset(each.name, each.name, 22));
    cases.forEach(each -> each.send(40));
    cases.forEach(Case::start);
    for (Case each : cases) {
      await(each.name)
          .atMost(TIMEOUT)
          .until(() -> broker.lag(each.name, each.name) == 0 && each.stream.deferred() == 0);
      assertThat(each.stream.pending())
          .as(each.name)
          .isBetween(1, 12); // A send can be stored twice.
      each.followRunbook(beforeTheCrash);
    }

    for (Case each : cases) {
      await(each.name).atMost(TIMEOUT).until(() -> each.stream.pending() == 0);
      await(each.name).atMost(TIMEOUT).until(() -> broker.lag(each.name, each.name) == 0);
      assertThat(each.database.query("select id from done where part = 1"))
          .hasSize(62)
          .doesNotHaveDuplicates();
      assertThat(each.database.query("select evidence from commit_loss")).isEmpty();
    }
  }

  @Test
  void messagesOfAnOldListenerAreNotRepeated() throws Exception {
    Case rounded = new Case("rounded", 50, PULL);
    Case truncated = new Case("truncated", 50, PULL);
    Case deep = new Case("deep", PULL, "--tags=plain");
    cases.forEach(each -> each.send(2));
    cases.forEach(Case::awaitStored);
    deep.stop();
    Path snapshot = broker.snapshot();
    truncated.send(20);
    // This takeover is lost with its messages, so it must not keep the worker from going back.
    deep.leaveToListener(5, 7);
    deep.start();
    deep.send(1);
    cases.forEach(Case::awaitStored);
    for (Case each : cases) {
      each.stop();
    }

    broker.crashBackTo(snapshot);
    // A bookmark that 0.5.0 has stored can lack the fraction of its time.
    rounded.database.execute(
        "update queue_bookmark set stored_at = date_trunc('second', stored_at)");
    // The snapshot may have no offsets, because a broker first writes them 10 s after its start.
    List.of(rounded, truncated).forEach(each -> broker.storeOffset(each.name, each.name, 52));
    broker.storeOffset(deep.name, deep.name, 8);
    cases.forEach(each -> each.send(10));
    cases.forEach(Case::start);

    for (Case each : cases) {
      await(each.name).atMost(TIMEOUT).until(() -> broker.lag(each.name, each.name) == 0);
    }
    assertThat(cases)
        .allSatisfy(each -> assertThat(each.stream.applied("old").size()).as(each.name).isZero());
    cases.forEach(Case::awaitStored);
    assertThat(rounded.worker.count(LogEvent.QUEUE_TRUNCATED)).isZero();
    truncated.worker.awaitEvent(TIMEOUT, LogEvent.QUEUE_TRUNCATED);
  }

  private static String section(String title) throws IOException {
    return Stream.of(Files.readString(Checkout.ROOT.resolve("ops/README.md")).split("\n## ", -1))
        .filter(text -> text.startsWith(title + "\n"))
        .findFirst()
        .orElseThrow();
  }

  /** A topic with one queue, and its worker. */
  private final class Case {
    final String name;
    final LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    final PlainStream stream;
    final String[] options;
    RunningProgram worker;

    Case(String name, String... options) throws Exception {
      this(name, 0, options);
    }

    Case(String name, int messagesOfListener, String... options) throws Exception {
      this.name = name;
      String start = messagesOfListener > 0 ? "--start-from=current" : "--start-from=first";
      this.options =
          Stream.concat(
                  Stream.of("--concurrency=3", JavaProcess.JSON_LOG, start), Stream.of(options))
              .toArray(String[]::new);
      this.stream =
          new PlainStream(Files.createDirectory(folder.resolve(name)), broker, name, 1, database);
      if (messagesOfListener > 0) {
        leaveToListener(messagesOfListener, messagesOfListener);
      }
      start();
      cases.add(this);
    }

    /** Sends messages, and stores the offset after them as a listener would. */
    private void leaveToListener(int count, long offset) {
      IntStream.range(0, count).forEach(_ -> stream.sendUnexpected("old", "plain", "finish"));
      broker.storeOffset(name, name, offset);
    }

    private void start() {
      worker =
          FROZEN.contains(name)
              ? stream.workerProcess(Jars.worker(), options)
              : stream.worker(options);
    }

    private void followRunbook(Instant time) throws IOException {
      assertThat(section("A broker has lost messages")).contains("](#rewind)");
      for (MatchResult command : COMMAND.matcher(section("Rewind")).results().toList()) {
        String[] words =
            command
                .group(1)
                .replace("TIME", time.toString())
                .replace("NAMESERVER:9876", broker.nameServer())
                .split(" ", -1);
        ProgramResult result = stream.programs().operate(database, words);
        assertThat(result.exitCode()).as(result.stderr()).isZero();
      }
    }

    JavaProcess process() {
      return (JavaProcess) worker;
    }

    void stop() throws InterruptedException {
      worker.terminate();
      assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isZero();
    }

    void send(int count) {
      IntStream.range(0, count).forEach(i -> stream.send("order-" + i % 3, "finish"));
    }

    void awaitStored() {
      assertThatCode(stream::awaitApplied)
          .as(() -> name + ": " + worker.stderr())
          .doesNotThrowAnyException();
      await(name).atMost(TIMEOUT).until(() -> broker.lag(name, name) == 0);
    }
  }
}
