package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.consumer.WorkerSettings;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.request.Requests;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RequestWorker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands hand their work to a worker, whose handler they do not have. */
class WorkerRequestsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final Requests requests = new Requests(fixture.database(), CONSUMER_GROUP);
  private final List<RequestWorker> workers = new ArrayList<>();
  private final AtomicInteger localRuns = new AtomicInteger();
  private final AtomicBoolean isPaused = new AtomicBoolean();
  private final MessageHandler localHandler =
      (_, _) -> {
        localRuns.incrementAndGet();
        return Optional.empty();
      };

  @AfterEach
  void close() {
    workers.forEach(RequestWorker::close);
    fixture.close();
  }

  @Test
  void commandThatExplainOffersWorks() throws IOException {
    park("A");
    startWorker();

    CommandRun pasted =
        CommandRun.pasted(localHandler, run(0, "groups", "explain", "A").shownCommands().get(0));

    assertThat(pasted.exitCode()).as(pasted.err()).isZero();
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  void settingsFileOfAnotherConsumerGroupNeverChoosesTheHandler(@TempDir Path folder)
      throws IOException {
    String file =
        Files.writeString(folder.resolve("other.properties"), "handler=ledger").toString();
    park("A");
    park("B");
    startWorker();

    run(0, "groups", "redrive", "A", "--config", file);
    fixture.database().jdbi().useHandle(handle -> handle.execute("delete from worker"));
    assertThat(run(78, "groups", "redrive", "B", "--config", file).err()).contains("--force");
    assertThat(localRuns).hasValue(0);

    run(0, "groups", "redrive", "B", "--config", file, "--force");
    assertThat(localRuns).hasValue(2);
  }

  @Test
  void processingOptionIsRefusedUntilTheWorkersArePaused() {
    park("A");
    registerWorker("ledger");

    assertThat(run(64, "groups", "redrive", "A", "--max-attempts=3").err())
        .contains("--max-attempts", "pause");
    assertThat(localRuns).hasValue(0);
    assertThat(requests.open()).isEmpty();

    new ConsumerOperations(fixture.database().jdbi())
        .pause(CONSUMER_GROUP, Operator.of("ada", ""), Optional.empty());
    run(0, "groups", "redrive", "A", "--max-attempts=3");
    assertThat(localRuns).hasValue(2);
  }

  @Test
  void workerReplaysADeadLetter() {
    park("A");
    startWorker();
    run(0, "groups", "skip-head", "A", "--reason", "later");

    assertThat(run(0, "dead-letters", "replay", "A/1", "--reason", "fixed").out())
        .contains("A/1: applied");
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void workerAppliesACorrectedLedgerAsReplayWouldSendIt(@TempDir Path folder) throws IOException {
    park("A");
    startWorker();
    List<String> bodies = new CopyOnWriteArrayList<>();
    fixture.handlerDoes((message, _) -> {
      bodies.add(new String(message.body(), StandardCharsets.UTF_8));
      return Optional.empty();
    });
    String record =
        "{'op':'create','order_id':'A','txn_id':'t','amount':'10.99','currency':'eur'}"
            .replace('\'', '"');
    Path file = folder.resolve("corrected.jsonl");

    Files.writeString(file, record.replace("10.99", "10.999"));
    run(65, "groups", "replace-heads", "--from", file.toString(), "--reason", "bug");
    Files.writeString(file, record);
    run(0, "groups", "replace-heads", "--from", file.toString(), "--reason", "bug");
    run(0, "groups", "redrive", "A");

    assertThat(bodies.get(0)).contains("10.99,", "EUR");
  }

  @Test
  void requestStartsWithinTwoSecondsWhileAnotherOneRuns() {
    park("A");
    park("B");
    startWorker();
    Future<CommandRun> slow = startSlowRedrive("A");

    run(0, "groups", "redrive", "B");

    assertThat(
            fixture.query(
                "select message_group from operator_action where done_at < (select max(created_at) + interval '2' second from operator_request)"))
        .contains("B");
    assertThat(slow).isNotDone();
    stop(slow);
  }

  @Test
  void stoppedGroupHasNoUnknownEffectAndTheSameCommandContinuesIt() {
    parkForUnknownEffect("A");
    parkForUnknownEffect("B");
    fixture.useEffectHandler((_, _) -> Optional.empty(), OnUnknownEffect.AGAIN);
    startWorker();
    Future<CommandRun> slow = startSlowRedrive("--all-parked");
    assertThat(run(0, "status", "--output", "json").out())
        .contains("\"action\":\"redrive\",\"state\":\"running\",\"items\":2");

    stop(slow);

    assertThat(run(0, "status", "--output", "json").out()).contains("\"requests\":[]");
    assertThat(run(0, "groups", "show", "A").out())
        .contains("unfinished redrive")
        .doesNotContain("unknown");
    run(0, "groups", "redrive", "--all-parked", "--reason-is", "unknown effect");
    assertThat(fixture.query("select state from message_group")).containsOnly("open");
  }

  @Test
  void pausedWorkerReleasesItsRequestAndContinuesItLater() {
    park("A");
    startWorker();
    Future<CommandRun> slow = startSlowRedrive("A");

    isPaused.set(true);
    workers.get(0).awaitIdle();
    assertThat(run(0, "status").out()).contains("waiting");
    assertThat(fixture.effects("A")).containsExactly("1");
    isPaused.set(false);

    assertThat(slow).succeedsWithin(TIMEOUT).extracting(CommandRun::exitCode).isEqualTo(0);
    assertThat(fixture.query("select messages from operator_action")).containsExactly("2");
  }

  @Test
  void commandRunsTheHandlerIfTheListedWorkerTakesNoRequest(@TempDir Path folder)
      throws IOException {
    String file = Files.writeString(folder.resolve("other.properties"), "handler=other").toString();
    park("A");
    park("B");
    registerWorker("ledger");

    Future<CommandRun> withoutHandler = start("groups", "redrive", "B", "--config", file);
    run(0, "groups", "redrive", "A");

    assertThat(withoutHandler)
        .succeedsWithin(TIMEOUT)
        .extracting(CommandRun::exitCode)
        .isEqualTo(78);
    assertThat(localRuns).hasValue(2);
    assertThat(requests.open()).isEmpty();
  }

  @Test
  void adviceNeverGuessesWhetherAnEffectHappened() {
    parkForUnknownEffect("A");
    startWorker();
    String key = fixture.query("select idempotency_key from effect").get(0);

    for (CommandRun advice :
        List.of(run(0, "groups", "explain", "A"), run(0, "effects", "show", key))) {
      assertThat(advice.shownCommands())
          .anyMatch(command -> command.contains("effects resolve"))
          .noneMatch(command -> command.contains("happen"));
    }
  }

  private void park(String group) {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced(group, 1));
    fixture.process(sequenced(group, 2));
    fixture.handlerSucceeds();
  }

  private void parkForUnknownEffect(String group) {
    fixture.useEffectHandler(
        (_, _) -> {
          throw new UnknownOutcomeException("no answer", Duration.ZERO, null);
        },
        OnUnknownEffect.PARK);
    park(group);
  }

  private void registerWorker(String handler) {
    Jdbi jdbi = fixture.database().jdbi();
    new WorkerSettings(jdbi, CONSUMER_GROUP).record(List.of(handler), OnUnknownEffect.AUTO);
    WorkerRow.Identity worker =
        new WorkerRow.Identity(CONSUMER_GROUP, "test", "host", 1, "1", "simple", List.of(handler));
    jdbi.useTransaction(
        handle -> new WorkerRows().insert(handle, "w", worker, WorkerState.RECEIVING));
  }

  private void startWorker() {
    registerWorker("application");
    workers.add(new RequestWorker(fixture, 4, isPaused::get).polling());
  }

  /** Starts a redrive that waits after its first message. */
  private Future<CommandRun> startSlowRedrive(String selection) {
    Future<CommandRun> command = start("groups", "redrive", selection, "--rate", "0.001");
    await()
        .atMost(TIMEOUT)
        .until(() -> requests.open().stream().anyMatch(open -> open.processed() == 1));
    return command;
  }

  private void stop(Future<CommandRun> command) {
    run(0, "stop-request", requests.open().get(0).request().id());
    assertThat(command).succeedsWithin(TIMEOUT).extracting(CommandRun::exitCode).isEqualTo(65);
  }

  private Future<CommandRun> start(String... arguments) {
    FutureTask<CommandRun> command =
        new FutureTask<>(() -> CommandRun.of(fixture, localHandler, arguments));
    new Thread(command).start();
    return command;
  }

  private CommandRun run(int exitCode, String... arguments) {
    CommandRun result = CommandRun.of(fixture, localHandler, arguments);
    assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
    return result;
  }
}
