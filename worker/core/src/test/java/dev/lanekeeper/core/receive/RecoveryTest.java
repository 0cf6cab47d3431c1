package dev.lanekeeper.core.receive;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecoveryTest {
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final List<Throwable> fatal = new ArrayList<>();
  private final LaneScheduler lanes =
      new LaneScheduler(
          ProcessingFixture.CONSUMER_GROUP,
          TestParts.STRICT_LANES,
          fixture.processing(),
          TestParts.withoutCrashes(System::nanoTime),
          threads,
          timer,
          System::nanoTime,
          fatal::add);
  private final FakeReceiver receiver = new FakeReceiver();
  private long now;
  private final Gate gate = new Gate();
  private boolean databaseDown;
  private boolean awaitsRedelivery;
  private int probes;
  private boolean anotherWorkerApplies;
  private final CircuitBreaker settling =
      new CircuitBreaker(
          CircuitBreaker.Side.SETTLING, gate, Duration.ofSeconds(10), () -> now, new OutageLog());
  private final Recovery recovery =
      new Recovery(
          gate,
          settling,
          () -> lanes.busy() > 0 || awaitsRedelivery,
          this::probe,
          _ -> anotherWorkerApplies,
          () -> now);
  private final GateKeeper keeper = new GateKeeper(gate, receiver, lanes, fatal::add, () -> now);

  /** A receiver without a broker that records whether it is paused. */
  private static final class FakeReceiver implements Receiver {
    private boolean open = true;

    @Override
    public void start() {}

    @Override
    public boolean isReceiving() {
      return open;
    }

    @Override
    public void pause() {
      open = false;
    }

    @Override
    public void resume() {
      open = true;
    }

    @Override
    public void stopReceiving() {}

    @Override
    public boolean close(Duration work, Duration disconnectTimeout) {
      return true;
    }
  }

  @BeforeEach
  void start() {
    keeper.start();
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void databaseOutageStopsReceivingAndReleasesMessages() throws Exception {
    databaseDown = true;
    openBreaker();
    assertThat(receiver.open).isFalse();
    assertThat(process()).isInstanceOf(Outcome.Unprocessed.class);
    assertThat(fixture.runs()).isZero();
  }

  @Test
  void probesBackOffUpToALimit() {
    databaseDown = true;
    openBreaker();
    runFor(Duration.ofMinutes(5));
    assertThat(probes).isBetween(5 * 60 / 15, 50);
    assertThat(receiver.open).isFalse();
    databaseDown = false;
    runFor(Duration.ofSeconds(15));
    assertThat(receiver.open).isTrue();
  }

  @Test
  void operatorPauseStopsReceivingUntilResumed() throws Exception {
    gate.set(Hindrance.PAUSED, true);
    step();
    assertThat(receiver.open).isFalse();
    databaseDown = true;
    runFor(Duration.ofMinutes(5));
    assertThat(probes).as("the database may be stopped").isZero();
    assertThat(process()).isInstanceOf(Outcome.Unprocessed.class);

    databaseDown = false;
    gate.set(Hindrance.PAUSED, false);
    runFor(Duration.ofMillis(200));
    assertThat(receiver.open).isTrue();
    assertThat(process()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void pauseThatEndsDuringTheStartEndsForTheLanesToo() throws Exception {
    gate.set(Hindrance.PAUSED, true);
    keeper.start();
    assertThat(process()).isInstanceOf(Outcome.Unprocessed.class);

    gate.set(Hindrance.PAUSED, false);
    runFor(Duration.ofMillis(200));

    assertThat(receiver.open).isTrue();
    assertThat(process()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void oneSettledMessageEndsTheOutage() {
    openBreaker();
    runFor(Duration.ofSeconds(2));
    assertThat(receiver.open).isTrue();
    assertThat(settling.isOpen()).isTrue();
    settling.succeeded();
    runFor(Duration.ofSeconds(1));
    assertThat(settling.isOpen()).isFalse();
    assertThat(receiver.open).isTrue();
  }

  @Test
  void downstreamFailuresKeepTheOutageOpenWhileTheDatabaseIsHealthy() {
    openBreaker();
    for (int trial = 0; trial < 5; trial++) {
      runFor(Duration.ofSeconds(15), () -> receiver.open);
      assertThat(receiver.open).isTrue();
      settling.failed(new IllegalStateException("the service downstream is away"));
      step();
      assertThat(receiver.open).isFalse();
      assertThat(settling.isOpen()).isTrue();
    }
  }

  @Test
  void trialsBecomeRareWhileAnotherWorkerApplies() {
    failServiceUntilPaused();
    runFor(Duration.ofSeconds(15), () -> receiver.open);
    awaitsRedelivery = true;
    anotherWorkerApplies = true;
    failServiceUntilPaused();

    runFor(Duration.ofSeconds(29));
    assertThat(receiver.open).isFalse();
    runFor(Duration.ofSeconds(2));
    assertThat(receiver.open).isTrue();
  }

  @Test
  void trialWithoutMessagesEndsTheOutage() {
    openBreaker();
    runFor(Duration.ofSeconds(10));
    assertThat(settling.isOpen()).isFalse();
    assertThat(receiver.open).isTrue();
  }

  /** The message was running when receiving paused. Its success does not make the worker ready. */
  @Test
  void messageSettledDuringThePauseTriggersAProbeButDoesNotEndTheOutage() {
    databaseDown = true;
    openBreaker();
    settling.succeeded();
    step();
    assertThat(probes).isEqualTo(1);
    runFor(Duration.ofMillis(400)); // The second pause is 500 ms at least.
    assertThat(probes).isEqualTo(1);
    assertThat(settling.isOpen()).isTrue();
    assertThat(receiver.open).isFalse();

    databaseDown = false;
    runFor(Duration.ofSeconds(15), () -> receiver.open);
    assertThat(settling.isOpen()).as("open during the trial").isTrue();
    settling.succeeded();
    assertThat(settling.isOpen()).isFalse();
  }

  @Test
  void trialEndsWhileTheOnlyHandlerTakesVeryLong() throws Exception {
    CountDownLatch handlerStarted = new CountDownLatch(1);
    CountDownLatch releaseHandler = new CountDownLatch(1);
    fixture.handlerDoes((_, _) -> {
      handlerStarted.countDown();
      releaseHandler.await();
      return Optional.empty();
    });
    openBreaker();
    runFor(Duration.ofSeconds(15), () -> receiver.open);
    CompletableFuture<Outcome> outcome =
        TestParts.submit(lanes, lanes.envelope(sequenced("A", 1), () -> true));
    assertThat(handlerStarted.await(30, TimeUnit.SECONDS)).isTrue();
    runFor(Duration.ofSeconds(100));
    assertThat(settling.isOpen()).as("the handler may still fail").isTrue();
    runFor(Duration.ofSeconds(30));
    assertThat(settling.isOpen()).isFalse();
    releaseHandler.countDown();
    assertThat(outcome.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void trialEndsWhileTheOnlyGroupIsFull() throws Exception {
    openBreaker();
    for (int sequence = 2; sequence < 2 + ProcessingFixture.MAX_HELD; sequence++) {
      fixture.process(sequenced("A", sequence));
    }
    runFor(Duration.ofSeconds(15), () -> receiver.open);
    CompletableFuture<Outcome> full =
        TestParts.submit(lanes, lanes.envelope(sequenced("A", 99), () -> true));
    await().atMost(Duration.ofSeconds(30)).until(() -> fixture.changes().contains("full"));
    runFor(Duration.ofMinutes(3));
    assertThat(settling.isOpen()).isFalse();
    lanes.stop();
    assertThat(full.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Unprocessed.class);
  }

  @Test
  void outageOfAServiceEndsOnlyWithASuccess() {
    failServiceUntilPaused();

    runFor(Duration.ofMinutes(5));
    assertThat(receiver.open).isTrue();
    assertThat(settling.isOpen()).isTrue();

    anotherWorkerApplies = true;
    runFor(Duration.ofSeconds(6));
    assertThat(settling.isOpen()).isFalse();
  }

  @Test
  void failingGroupsLeaveHealthyOnesTimeToEndTheTrial() {
    failServiceUntilPaused();
    runFor(Duration.ofSeconds(15), () -> receiver.open);

    assertThat(failServiceUntilPaused()).isGreaterThanOrEqualTo(10);
  }

  /** The task that continues deferred messages is one of these. */
  @Test
  void periodicTasksTakePartInTheTrial() {
    openBreaker();
    assertThat(gate.state().maintains()).isFalse();

    runFor(Duration.ofSeconds(15), () -> receiver.open);

    assertThat(settling.isOpen()).isTrue();
    assertThat(gate.state().maintains()).isTrue();
  }

  /** Returns the number of seconds for which two groups have failed. */
  private int failServiceUntilPaused() {
    int seconds = 0;
    for (; receiver.open && seconds < 60; seconds++) {
      runFor(Duration.ofSeconds(1));
      Stream.of("A", "B")
          .forEach(group ->
              settling.serviceFailed(
                  ProcessingFixture.key(group), new IllegalStateException("down")));
      step();
    }
    assertThat(receiver.open).isFalse();
    return seconds;
  }

  private Outcome process() throws Exception {
    return TestParts.submit(lanes, lanes.envelope(sequenced("A", 1), () -> true))
        .get(30, TimeUnit.SECONDS);
  }

  private void step() {
    recovery.run();
    keeper.run();
  }

  private void probe() {
    probes++;
    if (databaseDown) {
      throw new IllegalStateException("away");
    }
  }

  private void openBreaker() {
    for (int i = 0; i < 2; i++) {
      settling.failed(new IllegalStateException("away"));
      now += Duration.ofSeconds(10).toNanos();
    }
    step();
    assertThat(settling.isOpen()).isTrue();
  }

  private void runFor(Duration duration) {
    runFor(duration, () -> false);
  }

  private void runFor(Duration duration, java.util.function.BooleanSupplier stopCondition) {
    long end = now + duration.toNanos();
    while (now < end && !stopCondition.getAsBoolean()) {
      now += Duration.ofMillis(100).toNanos();
      step();
    }
  }
}
