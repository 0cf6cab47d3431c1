package dev.lanekeeper.engine.internal.operate.request;

import static dev.lanekeeper.testing.Messages.inTopic;
import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RequestWorker;
import dev.lanekeeper.testing.TestRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.postgresql.jdbc.PgConnection;

/** The held messages of a redriven group share transactions, if the handler allows it. */
@ParameterizedClass
@EachDatabase
class RedriveBatchesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String ID = "request-1";
  private static final Operator OPERATOR = new Operator("ada", "fixed");

  private final List<RequestWorker> workers = new ArrayList<>();
  private final List<String> parked = new ArrayList<>();
  private final CountDownLatch entered = new CountDownLatch(1);
  private final CountDownLatch latch = new CountDownLatch(1);
  private final DatabaseProduct product;
  private final ProcessingFixture fixture;
  private final Requests requests;

  RedriveBatchesTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.setMessagesPerTransaction(32);
    fixture.setMaxHeld(100);
    requests = new Requests(fixture.database(), CONSUMER_GROUP);
  }

  @AfterEach
  void close() {
    latch.countDown();
    workers.forEach(RequestWorker::close);
    fixture.close();
  }

  @Test
  void groupOfTwentyTakesOneTransactionAndOneFurtherStatementForEachMessage() {
    assumeTrue(product == DatabaseProduct.POSTGRESQL);
    int groups = 10;
    for (int group = 0; group < groups; group++) {
      String name = "G" + group;
      park(IntStream.range(0, 20).mapToObj(i -> unsequenced(name, name + "-" + i)).toList());
    }
    submit(Request.Limits.NONE);
    AtomicInteger statements = new AtomicInteger();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            if (!context.getRawSql().contains("effect_log")) {
              statements.incrementAndGet();
            }
          }
        });

    RequestWorker worker = new RequestWorker(fixture, 3);
    workers.add(worker);
    worker.pollOnce();
    worker.awaitIdle();

    assertThat(statements.get()).isLessThan(groups * 25);
    assertThat(fixture.shared()).hasSize(groups).containsOnly(true);
    assertThat(fixture.effects("G0")).hasSize(20).startsWith("G0-0", "G0-1").endsWith("G0-19");
  }

  @Test
  void attemptsArrivalAndLogAreThoseOfSingleMessages() {
    parkNumbers(40);
    List<String> arrivals = seconds("held_message order by position");
    List<Integer> attempts = new CopyOnWriteArrayList<>();
    fixture.handlerDoes((message, _) -> {
      attempts.add(message.attempt());
      return Optional.empty();
    });

    assertThat(redrive().processed()).isEqualTo(40);

    assertThat(fixture.effects("A")).isEqualTo(numbers(40));
    assertThat(fixture.shared()).containsExactly(true, true);
    assertThat(attempts).startsWith(2, 1, 1);
    assertThat(fixture.query("select attempts from inbox order by sequence")).startsWith("2", "1");
    assertThat(seconds("inbox order by sequence")).isEqualTo(arrivals);
    assertThat(fixture.query("select messages from operator_action")).containsExactly("40");
    assertThat(group()).isEqualTo("open 0 40");
    assertThat(held()).isEmpty();
  }

  @Test
  void failingMessageParksTheGroupAfterItsPredecessorsWithOneAttempt() {
    parkNumbers(6);
    failAt(4);

    assertThat(redrive().processed()).isEqualTo(3);

    assertThat(fixture.effects("A")).isEqualTo(numbers(3));
    assertThat(held()).containsExactly("4 attempts 1", "5 behind 0", "6 behind 0");
    assertThat(group()).isEqualTo("parked 3 3");
  }

  @Test
  void headThatFailsAgainUsesOneAttempt() {
    parkNumbers(3);
    failAt(1);

    assertThat(redrive().failed()).isOne();

    assertThat(held()).containsExactly("1 attempts 2", "2 behind 0", "3 behind 0");
  }

  @Test
  void messagesAfterAGapKeepWaiting() {
    park(List.of(sequenced("A", 1), sequenced("A", 5), sequenced("A", 2), sequenced("A", 4)));

    redrive();

    assertThat(fixture.effects("A")).isEqualTo(numbers(2));
    assertThat(group()).isEqualTo("waiting 2 2");
  }

  @Test
  void messagesAfterTheLastOneBecomeDeadLetters() {
    park(List.of(sequenced("A", 1), last("A", 2), sequenced("A", 3)));

    redrive();

    assertThat(fixture.effects("A")).isEqualTo(numbers(2));
    assertThat(group()).isEqualTo("ended 0 2");
    assertThat(fixture.query("select status from held_message")).containsExactly("dead");
  }

  @Test
  void eventThatWasAppliedElsewhereIsNotAppliedAgain() {
    park(List.of(unsequenced("A", "x"), unsequenced("A", "y"), unsequenced("A", "z")));
    fixture.process(inTopic("other", unsequenced("A", "y")));

    redrive();

    assertThat(fixture.effects("A")).containsExactly("y", "x", "z");
    assertThat(held()).isEmpty();
  }

  @Test
  void conflictEndsTheBatchAndStaysHeld() {
    parkNumbers(2);
    fixture.process(sequenced("A", 2, "{\"other\":true}"));
    fixture.process(sequenced("A", 3));

    assertThat(redrive().failed()).isOne();

    assertThat(fixture.effects("A")).isEqualTo(numbers(2));
    assertThat(held()).containsExactly("2 conflict 0", "3 behind 0");
  }

  @Test
  void requestWithARateSharesNoTransaction() {
    parkNumbers(3);
    submit(new Request.Limits(Optional.empty(), Optional.of(1000.0)));
    startWorker();

    assertThat(awaitEnd().processed()).isEqualTo(3);
    assertThat(fixture.shared()).isEmpty();
  }

  @Test
  void automaticRedriveTriesTheHeadAloneAndSharesTheRest() {
    parkNumbers(3);
    List<Integer> settledBefore = new CopyOnWriteArrayList<>();
    fixture.handlerDoes((_, _) -> {
      settledBefore.add(fixture.attempts().size());
      return Optional.empty();
    });
    int settled = fixture.attempts().size();
    submit(Request.Kind.AUTOMATIC_REDRIVE, Request.Limits.NONE);
    startWorker();

    await().atMost(TIMEOUT).until(() -> held().isEmpty());
    assertThat(settledBefore).containsExactly(settled, settled + 1, settled + 1);
  }

  @Test
  void commandWithoutAWorkerSharesTransactionsToo() throws InterruptedException {
    parkNumbers(3);

    assertThat(TestRequests.redrive(fixture, "A", OPERATOR).processed()).isEqualTo(3);
    assertThat(fixture.shared()).containsExactly(true);
  }

  @Test
  void twoWorkersApplyEachMessageOnceAndInOrder() {
    List<String> groups = List.of("A", "B", "C", "D", "E", "F", "G", "H");
    groups.forEach(name ->
        park(LongStream.rangeClosed(1, 5).mapToObj(number -> sequenced(name, number)).toList()));
    submit(Request.Limits.NONE);
    startWorker();
    startWorker();

    assertThat(awaitEnd().processed()).isEqualTo(40);

    assertThat(groups).allSatisfy(name -> assertThat(fixture.effects(name)).isEqualTo(numbers(5)));
    assertThat(held()).isEmpty();
  }

  @Test
  void batchHandlerGetsTheHeldMessagesInOneCall() {
    parkNumbers(3);
    List<List<String>> calls = new CopyOnWriteArrayList<>();
    fixture.useBatchHandler(
        (messages, _) -> calls.add(messages.stream().map(it -> it.dedupKey().id()).toList()));

    assertThat(redrive().processed()).isEqualTo(3);

    assertThat(calls).containsExactly(numbers(3));
  }

  @Test
  void effectsAreCalledOnceAndInOrder() {
    parkNumbers(3);
    List<String> calls = new CopyOnWriteArrayList<>();
    fixture.useEffectHandler(
        (message, _) -> {
          calls.add(message.dedupKey().id());
          return Optional.empty();
        },
        OnUnknownEffect.AUTO);

    assertThat(redrive().processed()).isEqualTo(3);

    assertThat(calls).isEqualTo(numbers(3));
    assertThat(fixture.shared()).doesNotContain(true);
  }

  @Test
  void handlerThatCommitsParksItsMessagesAsPartlyApplied() {
    assumeTrue(product == DatabaseProduct.POSTGRESQL);
    parkNumbers(3);
    handlerAt(
        2,
        (_, handle) -> {
          handle.getConnection().unwrap(PgConnection.class).commit();
          throw new IllegalStateException("after the commit");
        });

    assertThat(redrive().failed()).isOne();

    assertThat(fixture.effects("A")).isEqualTo(numbers(2));
    assertThat(fixture.query("select why from held_message"))
        .hasSize(3)
        .containsOnly("partly applied");
    assertThat(group()).isEqualTo("parked 3 0");
  }

  @Test
  void newMessageIsAppliedDuringABatchThatLaterTimesOut() throws InterruptedException {
    assumeFalse(product == DatabaseProduct.H2, "H2 runs one transaction at a time");
    parkNumbers(3);
    handlerAt(
        2,
        (_, _) -> {
          if (entered.getCount() > 0) {
            entered.countDown();
            latch.await();
          }
          return Optional.empty();
        });
    submit(Request.Limits.NONE);
    RequestWorker worker = startWorker();
    entered.await();

    assertThat(worker.receive(sequenced("new", 1)))
        .succeedsWithin(TIMEOUT)
        .isInstanceOf(Outcome.Applied.class);
    worker.processing().watchdog().check(HandlerWatchdog.Limits.of(Duration.ZERO));

    assertThat(awaitEnd().processed()).isEqualTo(3);
    assertThat(fixture.effects("A")).isEqualTo(numbers(3));
  }

  @Test
  void afterACrashThePredecessorsOfItsCauseAreApplied() {
    parkNumbers(5);
    handlerAt(
        4,
        (_, _) -> {
          throw new OutOfMemoryError("as instructed");
        });
    submit(Request.Limits.NONE);

    for (int crashes = 0; crashes < 2; crashes++) {
      RequestWorker worker = startWorker();
      await().atMost(TIMEOUT).until(() -> !worker.fatalErrors().isEmpty());
      worker.close();
      fixture.execute("update request_item set leased_until = timestamp '2020-01-01 00:00:00'");
    }

    assertThat(fixture.effects("A")).isEqualTo(numbers(3));
  }

  private void parkNumbers(int messages) {
    park(LongStream.rangeClosed(1, messages).mapToObj(number -> sequenced("A", number)).toList());
  }

  private void park(List<RawMessage> messages) {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("not yet");
    });
    messages.forEach(fixture::process);
    fixture.execute("update held_message set received_at = timestamp '2026-03-04 05:06:07.000001'");
    fixture.handlerSucceeds();
    parked.add(messages.getFirst().messageGroup());
  }

  private void failAt(long sequence) {
    handlerAt(
        sequence,
        (_, _) -> {
          throw new IllegalStateException("still broken");
        });
  }

  private void handlerAt(long sequence, MessageHandler step) {
    fixture.handlerDoes((message, handle) ->
        message.sequence().orElse(0) == sequence ? step.handle(message, handle) : Optional.empty());
  }

  private RequestProgress redrive() {
    submit(Request.Limits.NONE);
    startWorker();
    return awaitEnd();
  }

  private void submit(Request.Limits limits) {
    submit(Request.Kind.REDRIVE, limits);
  }

  private void submit(Request.Kind kind, Request.Limits limits) {
    BlockedGroups groups = new BlockedGroups(fixture.database().reading());
    List<RequestItem> items =
        parked.stream()
            .map(name -> RequestItem.of(groups.parked(ProcessingFixture.key(name)).orElseThrow()))
            .toList();
    Request request = new Request(ID, kind, OPERATOR, limits);
    fixture
        .database()
        .jdbi()
        .useTransaction(handle -> new RequestRows(CONSUMER_GROUP).insert(handle, request, items));
  }

  private RequestWorker startWorker() {
    RequestWorker worker = new RequestWorker(fixture, 3).polling();
    workers.add(worker);
    return worker;
  }

  private RequestProgress awaitEnd() {
    return await()
        .atMost(TIMEOUT)
        .until(() -> requests.find(ID).orElseThrow(), RequestProgress::hasEnded);
  }

  private String group() {
    return fixture
        .query(
            "select concat(state, ' ', held_count, ' ', last_sequence) from message_group"
                + " where name = 'A' and topic = 'test'")
        .getFirst();
  }

  private List<String> held() {
    return fixture.query(
        "select concat(sequence, ' ', why, ' ', attempts) from held_message"
            + " where status = 'held' order by sequence, position");
  }

  /** Returns the arrivals without the fraction, which MariaDB's clock changes a little. */
  private List<String> seconds(String rows) {
    return fixture.query("select received_at from " + rows).stream()
        .map(time -> time.substring(0, "2026-03-04 05:06:0".length()))
        .toList();
  }

  private static List<String> numbers(int last) {
    return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toList();
  }
}
