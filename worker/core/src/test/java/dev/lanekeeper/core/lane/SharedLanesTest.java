package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lanes whose messages share transactions (ops/adr/0010): one thread, four messages at most. */
class SharedLanesTest {
  private static final int MESSAGES_PER_TRANSACTION = 4;

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final List<Throwable> fatal = new ArrayList<>();
  private final AtomicLong nanoTime = new AtomicLong();
  private final CountDownLatch release = new CountDownLatch(1);

  @AfterEach
  void close() {
    release.countDown();
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void waitingGroupsShareTransactionsAndKeepTheirOrder() {
    LaneScheduler lanes = lanes(false);
    List<CompletableFuture<Outcome>> outcomes =
        submit(
            lanes,
            Stream.of(1, 2, 3)
                .flatMap(sequence ->
                    Stream.of("A", "B", "C", "D", "E", "F")
                        .map(group -> sequenced(group, sequence)))
                .toList());
    assertThat(outcomes).allSatisfy(outcome -> assertThat(isApplied(outcome)).isTrue());
    for (String group : List.of("A", "B", "C", "D", "E", "F")) {
      assertThat(fixture.effects(group)).containsExactly("1", "2", "3");
    }
    assertThat(fixture.shared()).hasSizeGreaterThanOrEqualTo(3).containsOnly(true);
    assertThat(fixture.query("select count(*) from inbox group by settled_at"))
        .as("no more than four in one transaction")
        .allSatisfy(count ->
            assertThat(Integer.parseInt(count)).isLessThanOrEqualTo(MESSAGES_PER_TRANSACTION))
        .contains(Integer.toString(MESSAGES_PER_TRANSACTION));
  }

  @Test
  void messagesOfOneGroupShareTransactionsUntilOneFails() throws Exception {
    fixture.handlerDoes((message, _) -> {
      if (message.sequence().getAsLong() == 7) {
        throw new IllegalStateException("always");
      }
      return Optional.empty();
    });
    List<CompletableFuture<Outcome>> outcomes =
        submit(lanes(false), IntStream.rangeClosed(1, 8).mapToObj(n -> sequenced("A", n)).toList());
    assertThat(outcomes.get(6).get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Parked.class);
    assertThat(outcomes.subList(0, 6)).allSatisfy(one -> assertThat(isApplied(one)).isTrue());
    assertThat(outcomes.get(7).get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Held.class);
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3", "4", "5", "6");
    assertThat(fixture.shared()).startsWith(true, false);
  }

  @Test
  void failingGroupIsRetriedSeparatelyWithAllItsAttempts() throws Exception {
    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().equals("P")) {
        throw new IllegalStateException("always");
      }
      return Optional.empty();
    });
    List<CompletableFuture<Outcome>> outcomes =
        submit(
            lanes(false),
            List.of(sequenced("A", 1), sequenced("P", 1), sequenced("B", 1), sequenced("C", 1)));
    assertThat(outcomes.get(1).get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Parked.class);
    for (int other : List.of(0, 2, 3)) {
      assertThat(isApplied(outcomes.get(other))).isTrue();
    }
    assertThat(fixture.failures()).hasSize(ProcessingFixture.MAX_ATTEMPTS);
    assertThat(fixture.shared()).as("the others share again").containsExactly(false, true);
  }

  @Test
  void handlerThatRejectsEveryMessageRollsBackOnlyTwoBatches() {
    fixture.setMessagesPerTransaction(32);
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("always");
    });
    List<RawMessage> messages =
        IntStream.range(0, 32).mapToObj(n -> sequenced("G" + n, 1)).toList();

    assertThat(submit(scheduler(false), messages))
        .allSatisfy(outcome ->
            assertThat(outcome.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Parked.class));

    assertThat(fixture.shared()).containsExactly(false, false);
    assertThat(fixture.runs()).isEqualTo(32 + 2);
  }

  @Test
  void successorsOfAParkedHeadAreHeldTogetherAndOtherGroupsShareWithoutThem() {
    fixture.setMessagesPerTransaction(8);
    fixture.process(sequenced("P", 1));
    fixture.execute("update message_group set state = 'parked'");
    List<RawMessage> messages =
        List.of(sequenced("P", 2), sequenced("P", 3), sequenced("A", 1), sequenced("B", 1));

    assertThat(submit(scheduler(false), messages))
        .extracting(outcome -> ((Outcome.Settled) outcome.get(30, TimeUnit.SECONDS)).fate())
        .containsExactly(Fate.HELD, Fate.HELD, Fate.APPLIED, Fate.APPLIED);

    assertThat(fixture.shared()).containsExactly(false, true, true);
  }

  /** A redelivered message may have caused a crash. */
  @Test
  void redeliveredMessagesRunInTheirOwnTransactions() {
    List<CompletableFuture<Outcome>> outcomes =
        submit(
            lanes(false),
            List.of(redelivered(sequenced("A", 1), 2), redelivered(sequenced("B", 1), 2)));
    assertThat(outcomes).allSatisfy(outcome -> assertThat(isApplied(outcome)).isTrue());
    assertThat(fixture.shared()).isEmpty();
  }

  /** Any message may have caused the crash. */
  @Test
  void nothingIsSharedAfterACrash() {
    List<CompletableFuture<Outcome>> outcomes =
        submit(lanes(true), List.of(sequenced("A", 1), sequenced("B", 1)));
    assertThat(outcomes).allSatisfy(outcome -> assertThat(isApplied(outcome)).isTrue());
    assertThat(fixture.shared()).isEmpty();
  }

  @Test
  void messagesThatNoOtherWorkerHasReceivedShareAfterACrash() {
    LaneScheduler lanes = lanes(true);
    List<Envelope> messages =
        Stream.of("A", "B")
            .map(group -> lanes.envelope(sequenced(group, 1), () -> true, CrashDetection.Past.NONE))
            .toList();

    assertThat(lanes.submit(messages).outcomes())
        .allSatisfy(outcome -> assertThat(isApplied(outcome)).isTrue());
    assertThat(fixture.shared()).containsExactly(true);
  }

  @Test
  void lostLeaseDoesNotAffectOtherGroups() throws Exception {
    LaneScheduler lanes = lanes(false);
    threads.execute(this::awaitRelease);
    List<CompletableFuture<Outcome>> outcomes =
        lanes
            .submit(
                List.of(
                    lanes.envelope(sequenced("A", 1), () -> true),
                    lanes.envelope(sequenced("B", 1), () -> false),
                    lanes.envelope(sequenced("C", 1), () -> true)))
            .outcomes();
    release.countDown();
    assertThat(isApplied(outcomes.get(0))).isTrue();
    assertThat(outcomes.get(1).get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Unprocessed.class);
    assertThat(isApplied(outcomes.get(2))).isTrue();
    assertThat(fixture.effects("B")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"4, 200, 2", "4, 300, 1", "64, 30, 2", "64, 40, 1"})
  void sharingStopsAfterHandlersThatAreSlowForTheSizeOfTheirBatch(
      int size, long millisPerMessage, int sharedTransactions) {
    fixture.handlerDoes((_, _) -> {
      nanoTime.addAndGet(TimeUnit.MILLISECONDS.toNanos(millisPerMessage));
      return Optional.empty();
    });
    fixture.setMessagesPerTransaction(size);
    List<RawMessage> messages =
        IntStream.rangeClosed(1, size + 2).mapToObj(n -> sequenced("A", n)).toList();

    assertThat(submit(scheduler(false), messages))
        .allSatisfy(outcome -> assertThat(isApplied(outcome)).isTrue());

    assertThat(fixture.shared()).hasSize(sharedTransactions);
  }

  /** On a busy database, single messages would be slower still. */
  @Test
  void slowCommitDoesNotStopSharing() {
    fixture.handlerDoes((_, handle) -> {
      handle.afterCommit(() -> nanoTime.addAndGet(TimeUnit.SECONDS.toNanos(1)));
      return Optional.empty();
    });

    assertThat(
            submit(
                lanes(false),
                IntStream.rangeClosed(1, 8).mapToObj(n -> sequenced("A", n)).toList()))
        .allSatisfy(outcome -> assertThat(isApplied(outcome)).isTrue());

    assertThat(fixture.shared()).containsExactly(true, true);
  }

  @Test
  void transactionEndsWhenItsTimeIsUsedUpAndLaterOnesFit() {
    fixture.setMessagesPerTransaction(256);
    handlerTakes(_ -> 200);

    assertThat(submit(scheduler(false), backlog(256)))
        .allSatisfy(outcome -> assertThat(isApplied(outcome)).isTrue());

    assertThat(fixture.effects("A"))
        .isEqualTo(IntStream.rangeClosed(1, 256).mapToObj(Integer::toString).toList());
    assertThat(fixture.shared()).startsWith(false, true).containsOnlyOnce(false);
    assertThat(fixture.runs()).isLessThan(256 + 20);
    assertThat(fixture.failures()).isEmpty();
  }

  @Test
  void oneSlowMessageIsNotRolledBack() {
    fixture.setMessagesPerTransaction(8);
    handlerTakes(sequence -> sequence == 2 ? 20_000 : 1);

    assertThat(submit(scheduler(false), backlog(8)))
        .allSatisfy(outcome -> assertThat(isApplied(outcome)).isTrue());
    assertThat(fixture.runs()).isEqualTo(8);
  }

  @ParameterizedTest
  @CsvSource({"200, 3, 0", "20000, 1, 0", "1, 256, 256"})
  void stoppingWorkerFinishesOnlyAQuickTransaction(long millis, int runs, int applied)
      throws Exception {
    fixture.setMessagesPerTransaction(256);
    LaneScheduler lanes = scheduler(false);
    handlerTakes(_ -> {
      lanes.stop();
      return millis;
    });

    submit(lanes, backlog(256));

    await().atMost(LaneWorker.TIMEOUT).until(() -> lanes.lanes() == 0);
    assertThat(fixture.runs()).isEqualTo(runs);
    assertThat(fixture.effects("A")).hasSize(applied);
  }

  @Test
  void duplicatesDoNotLetBatchesGrow() throws Exception {
    fixture.applyTogether(backlog(100));
    fixture.setBatchLimits(new BatchLimits(4, 256));
    fixture.shared().clear();
    LaneScheduler lanes = scheduler(false);

    submit(lanes, backlog(100));

    await().atMost(LaneWorker.TIMEOUT).until(() -> lanes.lanes() == 0);
    assertThat(fixture.shared()).hasSize(25);
  }

  private void handlerTakes(LongUnaryOperator millisOfSequence) {
    fixture.handlerDoes((message, _) -> {
      long millis = millisOfSequence.applyAsLong(message.sequence().getAsLong());
      nanoTime.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
      return Optional.empty();
    });
  }

  private static List<RawMessage> backlog(int messages) {
    return IntStream.rangeClosed(1, messages).mapToObj(n -> sequenced("A", n)).toList();
  }

  private LaneScheduler lanes(boolean afterACrash) {
    fixture.setMessagesPerTransaction(MESSAGES_PER_TRANSACTION);
    return scheduler(afterACrash);
  }

  private LaneScheduler scheduler(boolean afterACrash) {
    return new LaneScheduler(
        ProcessingFixture.CONSUMER_GROUP,
        TestParts.STRICT_LANES,
        fixture.processing(),
        new CrashDetection(System::nanoTime, () -> afterACrash ? Set.of("crashed") : Set.of(), 32),
        threads,
        timer,
        nanoTime::get,
        fatal::add);
  }

  /** Submits the messages so that all are queued before the single thread takes the first. */
  private List<CompletableFuture<Outcome>> submit(LaneScheduler lanes, List<RawMessage> messages) {
    threads.execute(this::awaitRelease);
    List<CompletableFuture<Outcome>> outcomes =
        lanes
            .submit(messages.stream().map(raw -> lanes.envelope(raw, () -> true)).toList())
            .outcomes();
    release.countDown();
    return outcomes;
  }

  private void awaitRelease() {
    try {
      release.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isApplied(CompletableFuture<Outcome> outcome) throws Exception {
    return outcome.get(30, TimeUnit.SECONDS) instanceof Outcome.Applied;
  }
}
