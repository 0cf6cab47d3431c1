package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.ProcessingScope;
import dev.lanekeeper.core.process.SuspectSlot;
import dev.lanekeeper.core.process.effect.ScriptedEffectHandler;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.inbox.Attempts;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.telemetry.Activity;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RetriedMessage;
import dev.lanekeeper.testing.TestDelivery;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.slf4j.LoggerFactory;

/** A message that is retried without a limit shows its error. */
@ParameterizedClass
@EachDatabase
class EndlessRetriesTest {
  private static final String ERROR = "the tax service of A is down";

  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
  private final ListAppender<ILoggingEvent> written = new ListAppender<>();
  private final AtomicLong nanos = new AtomicLong();
  private final ProcessEvents events =
      new ProcessEvents(new SimpleMeterRegistry(), Spelling.COMMAND_LINE, new Activity(nanos::get));
  private final DatabaseProduct product;
  @AutoClose private final ProcessingFixture fixture;

  EndlessRetriesTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.observe(events);
    fixture.handlerDoes(EndlessRetriesTest::serviceIsDown);
    DeferredRows.add(fixture, unsequenced("A", "1"), unsequenced("A", "2"));
    written.start();
    logger.addAppender(written);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(written);
  }

  @SuppressWarnings("DoNotCallSuggester")
  private static Optional<String> serviceIsDown(Message message, Handle handle) {
    throw new EnvironmentException(ERROR);
  }

  @Test
  void logNamesGroupAndErrorFromTheFifthFailureAndOnceAMinute() {
    RetriedMessage message = first().fails(4);
    assertThat(lines()).isEmpty();

    message.fails(3);
    assertThat(lines()).singleElement().asString().contains("message_group=A", "5 times", ERROR);

    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    message.fails(2);
    assertThat(lines()).hasSize(2).last().asString().contains("8 times");
  }

  @Test
  void reportedOutageAddsNoLines() {
    CircuitBreaker breaker =
        new CircuitBreaker(
            CircuitBreaker.Side.SETTLING,
            new Gate(),
            Duration.ZERO,
            nanos::get,
            CircuitBreaker.Listener.NONE);
    breaker.failed(new EnvironmentException(ERROR));
    RetriedMessage message = RetriedMessage.deferred(workerWith(breaker), "A").fails(6);
    assertThat(lines()).isEmpty();

    breaker.succeeded();
    message.fails(1);
    assertThat(lines()).hasSize(1);
  }

  @Test
  void unusableDatabaseIsLeftToTheOutageReport() {
    RetriedMessage message = first();
    fixture.database().jdbi().useHandle(handle -> handle.execute("drop table inbox"));

    message.fails(6);

    assertThat(lines()).isEmpty();
  }

  @Test
  void findAndExplainShowTheErrorAndNoAttemptCounts() {
    first().fails(5);

    assertThat(run("find", "/test/A#1", "--output=json"))
        .contains("\"attempts\":0", "\"last_error\":\"" + ERROR);
    assertThat(run("groups", "explain", "A")).contains(ERROR, "groups pause");
  }

  @Test
  void errorOfACallThatAsksForADelayIsShownUntilTheCallSucceeds() {
    ScriptedEffectHandler caller = new ScriptedEffectHandler();
    caller.failure =
        Optional.of(new EnvironmentException("answered 429", Duration.ofSeconds(1), null));
    fixture.useEffectHandler(caller, OnUnknownEffect.AUTO);
    RetriedMessage message = first().fails(5);
    assertThat(lines()).singleElement().asString().contains("answered 429");
    assertThat(run("groups", "explain", "A")).contains("answered 429");

    caller.failure = Optional.empty();
    assertThat(message.attempt()).isInstanceOf(Outcome.Applied.class);
    assertThat(recordedErrors()).isEmpty();
  }

  @Test
  void recordedErrorHasNoPassword() {
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("cannot reach https://shop:s3cret@tax.example/rates");
    });

    first().fails(5);

    assertThat(recordedErrors())
        .singleElement()
        .asString()
        .contains("tax.example")
        .doesNotContain("s3cret");
  }

  @Test
  void rowGoesWhenTheMessageSucceeds() {
    RetriedMessage message = first().fails(6);
    assertThat(recordedErrors()).containsExactly(ERROR);

    fixture.handlerSucceeds();
    assertThat(message.attempt()).isInstanceOf(Outcome.Applied.class);
    assertThat(recordedErrors()).isEmpty();
    assertThat(fixture.query("select attempts from inbox")).containsExactly("1");
  }

  @Test
  void rowGoesWhenAnotherWorkerAppliesTheMessage() {
    first().fails(5);
    assertThat(recordedErrors()).containsExactly(ERROR);
    fixture.processing().deferrals().releaseAll();

    fixture.handlerSucceeds();
    assertThat(RetriedMessage.takenOver(fixture.newProcess(), "A").attempt())
        .isInstanceOf(Outcome.Applied.class);
    assertThat(recordedErrors()).isEmpty();
  }

  @Test
  void messageThatIsOnlyInTheBrokerHasItsErrorFromTheFifthFailure() {
    TestDelivery delivery = TestDelivery.first();
    failInBroker(delivery, 4);
    assertThat(recordedErrors()).isEmpty();

    failInBroker(delivery, 1);

    assertThat(lines()).singleElement().asString().contains("message_group=B");
    assertThat(recordedErrors()).containsExactly(ERROR);
    run("groups", "pause", "B", "--reason=test");
    assertThat(fixture.process(unsequenced("B", "1"), delivery)).isInstanceOf(Outcome.Held.class);
    assertThat(run("groups", "explain", "B")).contains(ERROR, "groups skip-head");
    assertThat(run("groups", "skip-head", "B", "--reason=test")).doesNotContain("never failed");
    assertThat(recordedErrors()).isEmpty();
  }

  @Test
  void rowGoesWhenTheBrokerDeliversTheMessageToAnotherWorker() {
    failInBroker(TestDelivery.first(), 5);
    assertThat(recordedErrors()).containsExactly(ERROR);
    fixture.simulateCrash();
    fixture.handlerSucceeds();

    fixture.process(unsequenced("B", "1"), TestDelivery.repeated());

    assertThat(recordedErrors()).isEmpty();
    assertThat(fixture.query("select attempts from inbox")).containsExactly("1");
  }

  /** Pull mode counts no deliveries, so the next reader of a queue asks for such a row. */
  @Test
  void onlyARecentFailureOfAMessageInTheBrokerConcernsTheNextReader() {
    first().fails(5);
    assertThat(hasFailureInBroker()).isFalse();

    failInBroker(TestDelivery.first(), 5);
    assertThat(hasFailureInBroker()).isTrue();

    fixture.backdateAttempts();
    assertThat(hasFailureInBroker()).isFalse();
  }

  @Test
  void rowThatIsLeftOverFromAnAppliedMessageDoesNotConcernTheNextReader() {
    failInBroker(TestDelivery.first(), 5);
    fixture.simulateCrash();
    fixture.handlerSucceeds();

    fixture.process(unsequenced("B", "1"), TestDelivery.first());

    assertThat(recordedErrors()).containsExactly(ERROR);
    assertThat(hasFailureInBroker()).isFalse();
  }

  private boolean hasFailureInBroker() {
    return fixture
        .database()
        .jdbi()
        .withHandle(
            handle -> Attempts.hasFailureInBroker(handle, ProcessingFixture.CONSUMER_GROUP));
  }

  private void failInBroker(TestDelivery delivery, int times) {
    for (int i = 0; i < times; i++) {
      fixture.process(unsequenced("B", "1"), delivery);
    }
  }

  @Test
  void messageThatIsParkedLaterHasItsOwnErrorAndAllAttempts() {
    RetriedMessage message = first().fails(6);
    fixture.handlerFails();

    assertThat(message.fails(ProcessingFixture.MAX_ATTEMPTS - 1).attempt())
        .isInstanceOf(Outcome.Parked.class);
    assertThat(run("groups", "explain", "A"))
        .contains("the handler is broken")
        .doesNotContain(ERROR);
    assertThat(recordedErrors()).isEmpty();
  }

  @Test
  void resumedMessageShowsItsNewestErrorAndKeepsTheOneThatParkedIt() {
    parkB("no currency");
    // Version 1.2.0 leaves this row when it resumes a group that was parked before its pause.
    fixture.execute("update message_group set state = 'waiting', reason = null where name = 'B'");
    fixture.handlerDoes(EndlessRetriesTest::serviceIsDown);

    RetriedMessage.held(fixture.processing(), "B").fails(6);

    assertThat(run("groups", "explain", "B")).contains(ERROR, "no currency");
    assertThat(fixture.query("select last_error from held_message"))
        .singleElement()
        .asString()
        .startsWith(ERROR + "\ngiven up for: no currency");
  }

  @Test
  void explainShowsTheErrorOfTheLastRedrive() {
    ScriptedEffectHandler caller = new ScriptedEffectHandler();
    fixture.useEffectHandler(caller, OnUnknownEffect.AGAIN);
    caller.failure = Optional.of(new RejectedMessageException("http://shop/ answered 401"));
    fixture.process(unsequenced("B", "1"));

    for (String answer : List.of("answered 429", "answered 409")) {
      caller.failure =
          Optional.of(
              new EnvironmentException("http://shop/ " + answer, Duration.ofSeconds(1), null));
      fixture.redrive("B");
    }

    assertThat(run("groups", "explain", "B"))
        .contains("answered 409", "answered 401", "groups redrive")
        .doesNotContain("answered 429", "--http-retry-statuses");
    assertThat(fixture.query("select last_error from held_message"))
        .singleElement()
        .asString()
        .startsWith("http://shop/ answered 409\ngiven up for: http://shop/ answered 401");
  }

  @Test
  void explainShowsWhyARedriveStoppedAtALaterMessage() {
    parkB("no currency");
    fixture.process(unsequenced("B", "2"));
    fixture.handlerDoes((message, handle) ->
        message.dedupKey().id().equals("1") ? Optional.empty() : serviceIsDown(message, handle));

    fixture.redrive("B");

    assertThat(fixture.effects("B")).containsExactly("1");
    assertThat(run("groups", "explain", "B")).contains("has not finished", ERROR);
  }

  @Test
  void rejectedMessageMayNeedOnlyARepairedServiceAndARedrive() {
    parkB("no such account");

    assertThat(run("groups", "explain", "B"))
        .containsSubsequence(
            "a service or its data", "groups redrive", "replace-head", "skip-head");
  }

  private void parkB(String error) {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException(error);
    });
    fixture.process(unsequenced("B", "1"));
  }

  @Test
  void resumedGroupShowsItsErrorAndDoesNotBlameTheWorkers() {
    run("groups", "pause", "B", "--reason=test");
    fixture.process(unsequenced("B", "1"));
    run("groups", "resume", "B");
    assertThat(run("groups", "explain", "B")).doesNotContain("no worker runs");

    RetriedMessage.held(fixture.processing(), "B").fails(5);

    assertThat(run("groups", "explain", "B")).contains(ERROR).doesNotContain("no worker runs");
  }

  @Test
  void statusNamesTheGroupWhoseMessageIsOlderThanFiveMinutes() {
    deferredSince(4);
    assertThat(run("status")).doesNotContain("late");

    first().fails(5);
    deferredSince(6);
    assertThat(run("status"))
        .containsPattern("Messages are late\\. .* group A has waited for 6 min.* " + ERROR);
    assertThat(run("status", "--output=json")).contains("\"kind\":\"late\"");
  }

  @Test
  void messagesOfAPausedConsumerGroupAreNotLate() {
    deferredSince(6);
    run("pause", "--reason=test");

    assertThat(run("status", "--output=json")).contains("paused").doesNotContain("\"late\"");
  }

  private void deferredSince(int minutes) {
    String sql =
        "update deferred_message set received_at = current_timestamp - interval '%d' minute";
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql.formatted(minutes)));
  }

  private Processing workerWith(CircuitBreaker breaker) {
    return Processing.of(
        new ProcessingScope(
            fixture.database().jdbi(),
            fixture.database().jdbi(),
            Dialect.of(product),
            "other",
            Listeners.of(events),
            FaultPoints.NONE,
            System::nanoTime),
        fixture.processing().rules(),
        fixture.processing().processor().decoder(),
        EndlessRetriesTest::serviceIsDown,
        breaker,
        MessageTraces.OFF,
        new SuspectSlot(System::nanoTime));
  }

  private RetriedMessage first() {
    return RetriedMessage.deferred(fixture.processing(), "A");
  }

  private List<String> recordedErrors() {
    return fixture.query("select last_error from attempt");
  }

  private List<String> lines() {
    return written.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.startsWith("keeps failing"))
        .toList();
  }

  private String run(String... arguments) {
    CommandRun run = CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }
}
