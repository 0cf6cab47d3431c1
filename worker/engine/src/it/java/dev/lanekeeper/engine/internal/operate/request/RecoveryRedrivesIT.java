package dev.lanekeeper.engine.internal.operate.request;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.consumer.WorkerSettings;
import dev.lanekeeper.core.process.FailureRun;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.Payload;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RequestWorker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Groups that were parked while every message failed continue by themselves. */
@ParameterizedClass
@EachDatabase
class RecoveryRedrivesIT {
  private static final int GROUPS = FailureRun.MIN_GROUPS + 2;
  private static final MessageHandler FAILS =
      (_, _) -> {
        throw new IllegalStateException("a bug");
      };
  private static final MessageHandler REJECTS =
      (_, _) -> {
        throw new RejectedMessageException("the amount is negative");
      };

  private final AtomicLong now = new AtomicLong();
  private final List<RequestWorker> workers = new ArrayList<>();
  private final List<String> charges = new CopyOnWriteArrayList<>();
  private final ProcessingFixture fixture;

  RecoveryRedrivesIT(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    new WorkerSettings(fixture.database().jdbi(), CONSUMER_GROUP)
        .record(List.of("test"), OnUnknownEffect.AUTO);
  }

  @AfterEach
  void close() {
    workers.forEach(RequestWorker::close);
    fixture.close();
  }

  @Test
  void newWorkerRedrivesAFewGroupsAndThenTheOthers() {
    runBadRelease();
    fixture.handlerSucceeds();
    Runnable wave = newWorker();

    wave.run();
    assertThat(parked()).hasSize(GROUPS - RecoveryRedrives.CANARIES);
    wave.run();

    assertThat(parked()).isEmpty();
    assertThat(fixture.effects("G0")).containsExactly("1", "2");
  }

  @Test
  void brokenWorkerWaitsAfterItsCanariesUntilAMessageSucceeds() {
    runBadRelease();
    int runs = fixture.runs();
    Runnable wave = newWorker();
    repeat(3, wave);
    assertThat(fixture.runs()).isEqualTo(runs + RecoveryRedrives.CANARIES);

    fixture.handlerSucceeds();
    workers.get(0).receive(sequenced("new", 1)).join();
    backdateRedrives();
    repeat(2, wave);

    assertThat(parked()).isEmpty();
  }

  @Test
  void redrivesAreBoundedAndTheLastOnesAreLeftToAHealthyWorker() {
    runBadRelease();
    Runnable wave = newWorker();
    Runnable anHourLater =
        () -> {
          now.addAndGet(Duration.ofHours(1).toNanos());
          backdateRedrives();
          wave.run();
        };
    String redrivesOfEach = "select count(*) from operator_action group by message_group";

    repeat(30, anHourLater);
    assertThat(fixture.query(redrivesOfEach)).hasSize(GROUPS).containsOnly("3");

    fixture.handlerSucceeds();
    workers.get(0).receive(sequenced("new", 1)).join();
    fixture.handlerFails();
    repeat(30, anHourLater);
    assertThat(fixture.query(redrivesOfEach)).hasSize(GROUPS).containsOnly("5");
  }

  @Test
  void failuresBetweenSuccessesAreLeftToAnOperator() {
    for (int i = 0; i < GROUPS; i++) {
      park("G" + i, FAILS);
      evaluate();
      fixture.handlerSucceeds();
      fixture.process(sequenced("healthy", i + 1));
    }

    newWorker().run();

    assertThat(parked()).hasSize(GROUPS);
  }

  @Test
  void fewGroupsOfASecondBrokenWorkerContinueToo() {
    park("G0", FAILS);
    fixture.processing().failureRun().evaluate(0, /* hasMarkedGroups= */ true);
    fixture.handlerSucceeds();

    newWorker().run();

    assertThat(parked()).isEmpty();
  }

  @Test
  void whatNeedsADecisionIsNeverRedriven() {
    runBadRelease();
    fixture.process(sequenced("G0", 1, "{\"other\":true}"));
    new GroupOperations(fixture.database().jdbi())
        .execute(ProcessingFixture.key("G1"), StateAction.PAUSE, new Operator("operator", "wait"));
    execute("update held_message set why = 'partly applied' where message_group = 'G2'");
    execute("update message_group set reason = 'unknown effect' where name = 'G3'");
    // The error of a call that may not be repeated.
    execute(
        "update held_message set last_error = 'it is unknown whether the effect 1 happened' where message_group = 'G3'");
    fixture.handlerSucceeds();

    repeat(3, newWorker());

    assertThat(fixture.query("select name from message_group where state <> 'open' order by name"))
        .containsExactly("G0", "G1", "G2", "G3");
    assertThat(fixture.query("select message_group from effect_log"))
        .doesNotContain("G0", "G1", "G2", "G3");
  }

  @Test
  void groupsContinueAfterAReleaseWithAWrongPointer() {
    runRelease((message, _) -> Optional.of(message.json().text("/total")));
    fixture.handlerSucceeds();
    repeat(2, newWorker());
    assertThat(parked()).isEmpty();
    assertThat(fixture.effects("G0")).containsExactly("1", "2");
  }

  @ParameterizedTest
  @EnumSource(names = {"PARK", "AUTO"})
  void callBeforeAWrongPointerIsNotRepeated(OnUnknownEffect policy) {
    runRelease(charge("/total", policy, false));
    charge("/group", policy, false);

    recoverAll();

    assertThat(charges).hasSize(GROUPS);
    assertThat(fixture.query("select reason from message_group")).containsOnly("unknown effect");
    assertThat(fixture.query("select last_error from held_message where event_id = '1'"))
        .hasSize(GROUPS)
        .allSatisfy(error ->
            assertThat(error).containsSubsequence("/total", "stack trace:", "UnexpectedBody"));
  }

  /** Version 0.8.0 left the same rows with every policy as this version does with "again". */
  @ParameterizedTest
  @EnumSource(names = {"PARK", "AUTO"})
  void callThatAnEarlierVersionTookForFailedWaitsForAnOperator(OnUnknownEffect policy) {
    runRelease(charge("/total", OnUnknownEffect.AGAIN, false));
    charge("/group", policy, false);

    recoverAll();

    assertThat(charges).hasSize(GROUPS);
    assertThat(fixture.query("select state from effect")).containsOnly("unknown");
    assertThat(recoverable()).isZero();

    execute("update effect set state = 'failed' where message_group = 'G0'"); // It did not happen.
    fixture.redrive("G0");
    assertThat(parked()).hasSize(GROUPS - 1);
  }

  @ParameterizedTest
  @CsvSource({"AGAIN, false", "AUTO, true"})
  void callThatMayBeRepeatedRecoversAndCanBeCorrected(
      OnUnknownEffect policy, boolean mayCallAgain) {
    runRelease(charge("/total", policy, mayCallAgain));
    charge("/group", policy, mayCallAgain);
    new GroupOperations(fixture.database().jdbi())
        .execute(
            ProcessingFixture.key("G0"),
            new ReplaceHeadAction(
                ExpectedHead.ANY, new Payload("{\"group\":\"corrected\"}".getBytes(UTF_8))),
            new Operator("operator", "test"));

    recoverAll();

    assertThat(parked()).isEmpty();
    assertThat(fixture.query("select result from inbox")).contains("corrected");
  }

  @Test
  void deliberateRejectionsAreLeftToAnOperator() {
    runRelease(REJECTS);
    fixture.handlerSucceeds();
    repeat(2, newWorker());
    assertThat(parked()).hasSize(GROUPS);
  }

  @Test
  void deliberateRejectionDuringARecoveryEndsIt() {
    runBadRelease();
    fixture.handlerDoes(REJECTS);
    newWorker().run();
    fixture.handlerSucceeds();
    backdateRedrives();
    repeat(3, newWorker());
    assertThat(parked()).hasSize(RecoveryRedrives.CANARIES);
  }

  @Test
  void successInAnOperatorsRedriveStartsNoRecovery() {
    runBadRelease();
    Runnable wave = newWorker();
    repeat(3, wave);
    fixture.handlerSucceeds();
    backdateRedrives();

    redriveInWorker("G0");
    repeat(3, wave);
    assertThat(parked()).hasSize(GROUPS - 1);

    workers.get(0).receive(sequenced("new", 1)).join();
    repeat(2, wave);
    assertThat(parked()).isEmpty();
  }

  @Test
  void successInAnOperatorsRedriveDoesNotReleaseTheLastRecoveries() {
    runBadRelease();
    Runnable wave = newWorker();
    repeat(3, wave);
    execute("update held_message set recoveries = 3 where recoveries is not null");
    fixture.handlerSucceeds();
    backdateRedrives();
    now.addAndGet(Duration.ofHours(1).toNanos());

    redriveInWorker("G0");
    repeat(3, wave);

    assertThat(parked()).hasSize(GROUPS - 1);
  }

  @ParameterizedTest
  @CsvSource({
    "started, , 1",
    "started, failed, 1",
    "stopped, , 1",
    "stopped, stopped, 1",
    "stopped, failed, 1",
    "canary-failed, , 1",
    "unavailable, , 1",
    "unavailable, unavailable, 0",
    "done, failed, 0",
    "withdrawn, , 0"
  })
  void groupOfAnUnfinishedRequestIsLeftToItsOperator(
      String state, @Nullable String status, int staysParked) {
    runBadRelease();
    store("G0");
    execute("update operator_request set state = '" + state + "'");
    if ("failed".equals(status)) {
      fixture.redrive("G0");
    }
    if (status != null) {
      execute("update request_item set status = '" + status + "'");
    }
    fixture.handlerSucceeds();

    repeat(3, newWorker());

    assertThat(parked()).hasSize(staysParked).isSubsetOf("G0");
  }

  /** Stores an operator's redrive. */
  private void store(String group) {
    AutomaticRedrivesIT.storeRedrive(fixture, group);
  }

  private void redriveInWorker(String group) {
    store(group);
    RequestWorker worker = workers.get(0).polling();
    await().until(() -> !parked().contains(group));
    worker.awaitIdle();
  }

  /** Installs a handler that charges a customer, and then reads the body. */
  private EffectHandler charge(String pointer, OnUnknownEffect policy, boolean mayCallAgain) {
    EffectHandler handler =
        new EffectHandler() {
          @Override
          public Optional<String> call(Message message, IdempotencyKey key) {
            charges.add(message.messageGroup());
            return Optional.of(message.json().text(pointer));
          }

          @Override
          public boolean mayCallAgain(Message message) {
            return mayCallAgain;
          }
        };
    fixture.useEffectHandler(handler, policy);
    new WorkerSettings(fixture.database().jdbi(), CONSUMER_GROUP).record(List.of("test"), policy);
    return handler;
  }

  private void recoverAll() {
    Runnable wave = newWorker();
    repeat(
        6,
        () -> {
          now.addAndGet(Duration.ofHours(1).toNanos());
          wave.run();
        });
  }

  private long recoverable() {
    return new GroupQueries(fixture.database().reading(), CONSUMER_GROUP).counts().recoverable();
  }

  private void runBadRelease() {
    runRelease(FAILS);
  }

  /** Parks groups both before and after the worker notices that it is failing. */
  private void runRelease(MessageHandler handler) {
    for (int i = 0; i < GROUPS; i++) {
      if (i == FailureRun.MIN_GROUPS) {
        evaluate();
      }
      park("G" + i, handler);
    }
  }

  private void park(String group, MessageHandler handler) {
    fixture.handlerDoes(handler);
    fixture.processWithRetries(sequenced(group, 1));
    fixture.process(sequenced(group, 2));
  }

  private void evaluate() {
    repeat(
        2,
        () ->
            fixture
                .processing()
                .failureRun()
                .evaluate(now.addAndGet(FailureRun.GRACE_PERIOD.toNanos()), false));
  }

  /** Returns the periodic task of a new worker, which also waits for its redrives. */
  private Runnable newWorker() {
    RequestWorker worker = new RequestWorker(fixture, 3);
    workers.add(worker);
    var recoveries =
        new RecoveryRedrives(
            CONSUMER_GROUP, worker.automaticRedrives(), worker.processing().failureRun(), now::get);
    return () -> {
      recoveries.run(recoverable());
      worker.awaitIdle();
    };
  }

  private static void repeat(int times, Runnable step) {
    Collections.nCopies(times, step).forEach(Runnable::run);
  }

  private void backdateRedrives() {
    execute("update held_message set redriven_at = timestamp '2020-01-01 00:00:00'");
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private List<String> parked() {
    return fixture.query("select name from message_group where state = 'parked'");
  }
}
