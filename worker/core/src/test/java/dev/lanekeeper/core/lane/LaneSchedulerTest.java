package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LaneSchedulerTest {
  private static final int THREADS = 4;

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(THREADS, THREADS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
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

  @AfterEach
  void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void retryingLaneReportsItsAttemptRetryTimeAndQueueLength() {
    fixture.handlerDoes((_, _) -> {
      throw new TryAgainException("later", Duration.ofMinutes(1));
    });
    lanes.submit(
        List.of(
            lanes.envelope(sequenced("A", 1), () -> true),
            lanes.envelope(sequenced("A", 2), () -> true)));
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> {
          List<LaneView> slowest = lanes.slowest(5);
          assertThat(slowest).hasSize(1);
          LaneView view = slowest.get(0);
          assertThat(view.key().name()).isEqualTo("A");
          assertThat(view.nextTry()).isPresent();
          assertThat(view.attempt()).isGreaterThan(1);
          assertThat(view.behind()).isEqualTo(1);
          assertThat(view.waited()).isPositive();
        });
    lanes.stop();
  }

  @Test
  void groupsRunConcurrentlyWithOneMessageEachAtATime() {
    AtomicInteger active = new AtomicInteger();
    AtomicInteger maxActive = new AtomicInteger();
    CountDownLatch threeStarted = new CountDownLatch(3);
    fixture.handlerDoes((message, _) -> {
      maxActive.accumulateAndGet(active.incrementAndGet(), Math::max);
      if (message.sequence().orElse(0) == 1) {
        threeStarted.countDown();
        assertThat(threeStarted.await(30, TimeUnit.SECONDS)).isTrue();
      }
      active.decrementAndGet();
      return Optional.empty();
    });
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    for (int sequence = 1; sequence <= 5; sequence++) {
      for (String group : List.of("A", "B", "C")) {
        outcomes.add(
            TestParts.submit(lanes, lanes.envelope(sequenced(group, sequence), () -> true)));
      }
    }
    assertThat(outcomes)
        .allSatisfy(outcome ->
            assertThat(outcome.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Applied.class));
    assertThat(maxActive.get()).isEqualTo(3);
    assertThat(fixture.effects("B")).containsExactly("1", "2", "3", "4", "5");
    await().atMost(Duration.ofSeconds(10)).until(() -> lanes.lanes() == 0);
  }

  @Test
  void errorOfTheJvmStopsTheWorker() {
    OutOfMemoryError failure = new OutOfMemoryError("in a handler");
    fixture.handlerDoes((_, _) -> {
      throw failure;
    });

    CompletableFuture<Outcome> outcome =
        TestParts.submit(lanes, lanes.envelope(sequenced("A", 1), () -> true));

    await().until(() -> fatal.remove(failure));
    assertThat(outcome).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(new Outcome.Unprocessed());
    assertThat(lanes.busy()).isZero();
  }

  /** Each running handler needs a connection, and the pool is sized by the number of threads. */
  @Test
  void concurrencyNeverExceedsTheNumberOfThreads() throws Exception {
    AtomicInteger active = new AtomicInteger();
    AtomicInteger maxActive = new AtomicInteger();
    CountDownLatch allStarted = new CountDownLatch(THREADS);
    fixture.handlerDoes((_, _) -> {
      maxActive.accumulateAndGet(active.incrementAndGet(), Math::max);
      allStarted.countDown();
      assertThat(allStarted.await(30, TimeUnit.SECONDS)).isTrue();
      active.decrementAndGet();
      return Optional.empty();
    });
    ExecutorService callers = Executors.newFixedThreadPool(3 * THREADS);
    try {
      List<Future<Outcome>> waited = new ArrayList<>();
      List<CompletableFuture<Outcome>> submitted = new ArrayList<>();
      for (int group = 0; group < 10 * THREADS; group++) {
        Envelope called = lanes.envelope(sequenced("C-" + group, 1), () -> true);
        waited.add(callers.submit(() -> TestParts.submit(lanes, called).get()));
        submitted.add(
            TestParts.submit(lanes, lanes.envelope(sequenced("S-" + group, 1), () -> true)));
      }
      assertThat(Stream.concat(waited.stream(), submitted.stream()))
          .allSatisfy(outcome ->
              assertThat(outcome.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Applied.class));
    } finally {
      callers.shutdownNow();
    }
    assertThat(maxActive).hasValue(THREADS);
  }

  @Test
  void failingGroupDoesNotBlockOthers() throws Exception {
    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().equals("P")) {
        throw new IllegalStateException("always");
      }
      return Optional.empty();
    });
    CompletableFuture<Outcome> head =
        TestParts.submit(lanes, lanes.envelope(sequenced("P", 1), () -> true));
    CompletableFuture<Outcome> behind =
        TestParts.submit(lanes, lanes.envelope(sequenced("P", 2), () -> true));
    for (int sequence = 1; sequence <= 100; sequence++) {
      assertThat(
              TestParts.submit(lanes, lanes.envelope(sequenced("Q", sequence), () -> true))
                  .get(30, TimeUnit.SECONDS))
          .isInstanceOf(Outcome.Applied.class);
    }
    assertThat(head.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Parked.class);
    assertThat(behind.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Held.class);
  }

  @Test
  void gapThatClosesDrainsInTheSameLane() throws Exception {
    TestParts.submit(lanes, lanes.envelope(sequenced("A", 2), () -> true))
        .get(30, TimeUnit.SECONDS);
    TestParts.submit(lanes, lanes.envelope(sequenced("A", 3), () -> true))
        .get(30, TimeUnit.SECONDS);
    TestParts.submit(lanes, lanes.envelope(sequenced("A", 1), () -> true))
        .get(30, TimeUnit.SECONDS);
    await()
        .atMost(Duration.ofSeconds(10))
        .untilAsserted(() -> assertThat(fixture.effects("A")).containsExactly("1", "2", "3"));
  }

  @Test
  void messageWhoseLeaseIsGoneIsNotStarted() throws Exception {
    assertThat(
            TestParts.submit(lanes, lanes.envelope(sequenced("A", 1), () -> false))
                .get(30, TimeUnit.SECONDS))
        .isInstanceOf(Outcome.Unprocessed.class);
    assertThat(fixture.runs()).isZero();
  }

  @Test
  void lostLeaseAlsoReleasesLaterMessagesOfTheGroup() throws Exception {
    List<CompletableFuture<Outcome>> outcomes =
        lanes
            .submit(
                List.of(
                    lanes.envelope(unsequenced("A", "1"), () -> false),
                    lanes.envelope(unsequenced("A", "2"), () -> true),
                    lanes.envelope(unsequenced("B", "1"), () -> true),
                    lanes.envelope(unsequenced("A", "3"), () -> true)))
            .outcomes();
    for (int i : new int[] {0, 1, 3}) {
      assertThat(outcomes.get(i).get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Unprocessed.class);
    }
    assertThat(outcomes.get(2).get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.effects("A")).isEmpty();
    assertAppliedInOrderOnRedelivery("1", "2", "3");
  }

  /** The worker resumes before all waiting messages have been released. */
  @Test
  void pauseThatEndsAtOnceAppliesNothingOutOfOrder() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    fixture.handlerDoes((_, _) -> {
      started.countDown();
      release.await();
      return Optional.empty();
    });
    List<CompletableFuture<Outcome>> outcomes =
        lanes
            .submit(
                Stream.of("0", "1", "2", "3")
                    .map(id -> lanes.envelope(unsequenced("A", id), () -> true))
                    .toList())
            .outcomes();
    CompletableFuture<Void> resumed = outcomes.get(1).thenRun(lanes::resume);
    assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
    lanes.pause();
    release.countDown();

    assertThat(outcomes.get(0).get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Applied.class);
    for (CompletableFuture<Outcome> waiting : outcomes.subList(1, 4)) {
      assertThat(waiting.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Unprocessed.class);
    }
    resumed.get(30, TimeUnit.SECONDS);
    assertThat(fixture.effects("A")).containsExactly("0");
    assertAppliedInOrderOnRedelivery("0", "1", "2", "3");
  }

  private void assertAppliedInOrderOnRedelivery(String... all) throws Exception {
    for (String id : List.of("1", "2", "3")) {
      assertThat(
              TestParts.submit(lanes, lanes.envelope(unsequenced("A", id), () -> true))
                  .get(30, TimeUnit.SECONDS))
          .isInstanceOf(Outcome.Applied.class);
    }
    assertThat(fixture.effects("A")).containsExactly(all);
  }

  @Test
  void stopFinishesRunningMessagesAndReleasesWaitingOnes() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    fixture.handlerDoes((_, _) -> {
      started.countDown();
      release.await();
      return Optional.empty();
    });
    CompletableFuture<Outcome> running =
        TestParts.submit(lanes, lanes.envelope(sequenced("A", 1), () -> true));
    CompletableFuture<Outcome> waiting =
        TestParts.submit(lanes, lanes.envelope(sequenced("A", 2), () -> true));
    assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
    lanes.stop();
    release.countDown();

    assertThat(running.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Applied.class);
    assertThat(waiting.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Unprocessed.class);
    assertThat(fixture.effects("A")).containsExactly("1");
  }
}
