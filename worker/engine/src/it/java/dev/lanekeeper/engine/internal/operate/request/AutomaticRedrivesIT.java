package dev.lanekeeper.engine.internal.operate.request;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.consumer.WorkerSettings;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RequestWorker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests the automatic redrives of {@code --redrive-after}, on every database. */
@ParameterizedClass
@EachDatabase
class AutomaticRedrivesIT {
  private final List<RequestWorker> started = new CopyOnWriteArrayList<>();

  private final ProcessingFixture fixture;
  private final RequestWorker first;
  private final AutomaticRedrives redrives;

  AutomaticRedrivesIT(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    new WorkerSettings(fixture.database().jdbi(), CONSUMER_GROUP)
        .record(List.of("test"), OnUnknownEffect.AUTO);
    first = worker(() -> false);
    redrives = redrivesOf(first);
  }

  private RequestWorker worker(BooleanSupplier isPaused) {
    RequestWorker worker = new RequestWorker(fixture, 3, isPaused);
    started.add(worker);
    return worker;
  }

  private static AutomaticRedrives redrivesOf(RequestWorker worker) {
    return worker.automaticRedrives(Duration.ofMinutes(5), Duration.ofMinutes(30));
  }

  private static void run(RequestWorker worker) {
    redrivesOf(worker).run();
    worker.awaitIdle();
  }

  @AfterEach
  void close() {
    started.forEach(RequestWorker::close);
    fixture.close();
  }

  @Test
  void parkedGroupIsRedrivenOnceAfterEachDelayAndThenLeftToAnOperator() throws Exception {
    park("A");
    int runs = fixture.runs();
    run(first);
    assertThat(fixture.runs()).isEqualTo(runs);

    for (int redriven = 1; redriven <= 2; redriven++) {
      assertThat(redrives.exhausted()).isZero();
      timePasses();
      run(first);
      run(first);
      assertThat(fixture.runs()).isEqualTo(runs + redriven);
    }
    timePasses();
    run(first);
    assertThat(fixture.runs()).isEqualTo(runs + 2);
    assertThat(redrives.exhausted()).isEqualTo(1);
    assertThat(fixture.query("select author || ' ' || reason from operator_action order by number"))
        .containsExactly(
            "worker --redrive-after, number 1 of 2", "worker --redrive-after, number 2 of 2");
  }

  @Test
  void redrivenGroupContinuesInOrderAndANextFailureBeginsANewCount() throws Exception {
    park("A");
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 3));
    timePasses();
    run(first);
    fixture.handlerDoes((message, _) -> {
      if (message.dedupKey().id().equals("3")) {
        throw new IllegalStateException("down");
      }
      return Optional.empty();
    });
    timePasses();
    run(first);
    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(redrives.exhausted()).isZero();

    fixture.handlerSucceeds();
    timePasses();
    run(first);
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
    assertThat(fixture.query("select state from message_group")).containsExactly("open");
  }

  @Test
  void permanentFailuresAreLeftToAnOperator() throws Exception {
    fixture.process(sequenced("conflict", 1));
    fixture.process(sequenced("conflict", 1, "{\"other\":true}"));
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("never");
    });
    fixture.process(sequenced("rejected", 1));
    fixture.process(sequenced("gap", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    int runs = fixture.runs();
    timePasses();

    run(first);

    assertThat(fixture.runs()).isEqualTo(runs);
    assertThat(fixture.query("select state from message_group")).containsOnly("parked");
    assertThat(fixture.query("select action from operator_action")).isEmpty();
  }

  @Test
  void workersShareTheRedrivesAndNoneIsMadeTwice() throws Exception {
    int groups = 20;
    for (int i = 0; i < groups; i++) {
      park("G" + i);
    }
    int runs = fixture.runs();
    timePasses();
    ExecutorService workers = Executors.newFixedThreadPool(3);
    try {
      List<Future<Void>> ends =
          workers.invokeAll(
              Collections.nCopies(
                  3,
                  () -> {
                    run(worker(() -> false));
                    return null;
                  }));
      for (Future<Void> end : ends) {
        end.get();
      }
    } finally {
      workers.shutdown();
    }
    assertThat(fixture.runs()).isEqualTo(runs + groups);
    assertThat(fixture.query("select message_group from operator_action"))
        .hasSize(groups)
        .doesNotHaveDuplicates();
  }

  @Test
  void redriveThatAStoppedWorkerLeftIsContinued() throws Exception {
    park("A");
    fixture.process(sequenced("A", 2));
    fixture.handlerSucceeds();
    timePasses();
    run(worker(() -> !fixture.effects("A").isEmpty()));
    assertThat(fixture.effects("A")).containsExactly("1");

    first.polling();
    await().until(() -> fixture.query("select id from operator_request").isEmpty());
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  void environmentFailuresUseUpNoRedrive() {
    park("A");
    int runs = fixture.runs();
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("down");
    });

    for (int i = 0; i < 4; i++) {
      timePasses();
      run(first);
      run(first);
    }

    assertThat(fixture.runs()).isEqualTo(runs + 4);
    assertThat(redrives.exhausted()).isZero();
    fixture.handlerSucceeds();
    timePasses();
    run(first);
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @ParameterizedTest
  @CsvSource({
    "AGAIN, false, 1",
    "AUTO, true, 1",
    "AUTO, false, 0",
    "PARK, true, 0",
    "RECONCILE, true, 0"
  })
  void unknownEffectIsRedrivenIfThePolicyAllowsAnotherCall(
      OnUnknownEffect policy, boolean handlerAllowsIt, int expectedRedrives) {
    new WorkerSettings(fixture.database().jdbi(), CONSUMER_GROUP).record(List.of("http"), policy);
    fixture.useEffectHandler(
        new EffectHandler() {
          @Override
          public Optional<String> call(Message message, IdempotencyKey key) throws Exception {
            throw new UnknownOutcomeException("HTTP 500", Duration.ZERO, null);
          }

          @Override
          public boolean mayCallAgain(Message message) {
            return handlerAllowsIt;
          }
        },
        policy);
    fixture.processWithRetries(sequenced("A", 1));
    assertThat(fixture.query("select reason from message_group")).containsExactly("unknown effect");

    timePasses();
    run(worker(() -> false));

    assertThat(fixture.query("select action from operator_action")).hasSize(expectedRedrives);
  }

  @ParameterizedTest
  @ValueSource(strings = {"partly applied", "attempts"})
  void groupWithAPartlyAppliedMessageIsLeftToAnOperator(String reasonOfGroup) {
    park("A");
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> {
          handle.execute("update held_message set why = 'partly applied'");
          handle.execute("update message_group set reason = ?", reasonOfGroup);
        });

    park("B");
    Logger logger = (Logger) LoggerFactory.getLogger(AutomaticRedrives.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);

    timePasses();
    run(first);

    logger.detachAppender(log);
    assertThat(fixture.query("select message_group from operator_action")).containsExactly("B");
    assertThat(log.list).anyMatch(line -> line.getFormattedMessage().contains("[A] left out"));
  }

  @Test
  void stoppedRequestKeepsItsGroupParkedAlsoAfterAWeek() {
    park("A");
    park("B");
    stop(storeRedrive(fixture, "A"));
    fixture.handlerSucceeds();
    timePasses();
    fixture.execute("update operator_request set created_at = timestamp '2021-01-01 00:00:00'");

    fixture.database().jdbi().useTransaction(new RequestRows(CONSUMER_GROUP)::deleteExpired);
    run(first);
    assertThat(fixture.query("select message_group from effect_log")).containsExactly("B");

    fixture.redrive("A");
    fixture.database().jdbi().useTransaction(new RequestRows(CONSUMER_GROUP)::deleteExpired);
    assertThat(fixture.query("select id from operator_request")).isEmpty();
  }

  @Test
  void stoppedRequestDoesNotCoverALaterParking() {
    park("A");
    stop(storeRedrive(fixture, "A"));
    fixture.handlerSucceeds();
    fixture.redrive("A");
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 2));
    fixture.handlerSucceeds();
    timePasses();
    fixture.execute("update operator_request set created_at = timestamp '2019-01-01 00:00:00'");

    run(first);

    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  void automaticRedriveSkipsAGroupThatAnOperatorHasSelectedMeanwhile() {
    park("A");
    park("B");
    storeRedrive(fixture, "A");
    storeRedrive(fixture, "B");
    fixture.execute("update operator_request set kind = 'automatic-redrive'");
    stop(storeRedrive(fixture, "A"));
    fixture.handlerSucceeds();

    first.polling();

    await().until(() -> fixture.query("select id from operator_request").size() == 1);
    assertThat(fixture.query("select message_group from effect_log")).containsExactly("B");
  }

  /** Stores an operator's redrive of a parked group, and returns its id. */
  static String storeRedrive(ProcessingFixture fixture, String group) {
    Jdbi jdbi = fixture.database().jdbi();
    RequestItem item =
        RequestItem.of(new BlockedGroups(jdbi).parked(ProcessingFixture.key(group)).orElseThrow());
    Request request =
        Request.of(Request.Kind.REDRIVE, new Operator("ada", "fixed"), Request.Limits.NONE);
    jdbi.useTransaction(
        handle -> new RequestRows(CONSUMER_GROUP).insert(handle, request, List.of(item)));
    return request.id();
  }

  private void stop(String request) {
    new Requests(fixture.database(), CONSUMER_GROUP).stop(request);
  }

  private void park(String group) {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced(group, 1));
  }

  private void timePasses() {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> {
          String longAgo = "timestamp '2020-01-01 00:00:00'";
          handle.execute("update message_group set changed_at = " + longAgo);
          handle.execute(
              "update held_message set redriven_at = "
                  + longAgo
                  + " where redriven_at is not null");
        });
  }
}
