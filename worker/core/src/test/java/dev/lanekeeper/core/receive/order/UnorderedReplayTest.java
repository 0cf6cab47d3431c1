package dev.lanekeeper.core.receive.order;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.LaneSettings;
import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.inbox.DecodingAttempts;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Entry;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.TestParts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Two workers on one database get the messages of one queue in the wrong order. */
class UnorderedReplayTest {
  private static final QueueKey QUEUE = new QueueKey("broker-a", 0);

  @ParameterizedTest
  @EachDatabase
  void shuffledDeliveriesAreAppliedOnceAndByOffset(DatabaseProduct product) throws Exception {
    Random random = new Random(34);
    List<Integer> offsets =
        new ArrayList<>(IntStream.range(0, 50).map(i -> i % 40).boxed().toList());
    Collections.shuffle(offsets, random);
    try (Workers workers = new Workers(product)) {
      for (int offset : offsets) {
        (random.nextBoolean() ? workers.first : workers.second).store(unordered(offset));
        workers.run(Duration.ofMillis(500));
      }
      workers.drain();

      assertThat(workers.applied())
          .isEqualTo(IntStream.range(0, 40).mapToObj(Integer::toString).toList());
      assertThat(workers.pauses()).isEmpty();
    }
  }

  @ParameterizedTest
  @EachDatabase
  void orderedDeliveryWaitsForMessagesThatAnotherWorkerStored(DatabaseProduct product)
      throws Exception {
    try (Workers workers = new Workers(product)) {
      workers.deliverOrdered(7);
      workers.first.store(unordered(8));
      assertThat(workers.second.admit(ordered(9))).containsExactly(QUEUE);

      workers.drain();
      assertThat(workers.second.admit(ordered(10)))
          .as("9 may be about to be stored")
          .containsExactly(QUEUE);
      workers.deliverOrdered(9);
      assertThat(workers.applied()).containsExactly("7", "8", "9");
    }
  }

  @ParameterizedTest
  @EachDatabase
  void missingOffsetPausesOnceAndARewindRepairsIt(DatabaseProduct product) throws Exception {
    try (Workers workers = new Workers(product)) {
      workers.deliverOrdered(0);
      workers.first.store(unordered(2));
      workers.exceedGapTimeout();
      assertThat(workers.pauses())
          .singleElement()
          .asString()
          .contains("broker-a/0", "offsets 1 to 1");
      assertThat(workers.applied()).containsExactly("0");

      workers.execute("delete from consumer_pause");
      workers.exceedGapTimeout();
      assertThat(workers.pauses()).isEmpty();
      workers.deliverOrdered(0);
      workers.deliverOrdered(1);
      workers.drain();
      assertThat(workers.applied()).containsExactly("0", "1", "2");
    }
  }

  @Test
  void overtakenMessageIsAppliedOnlyAfterTheRunbookReleasesIt() throws Exception {
    try (Workers workers = new Workers(DatabaseProduct.POSTGRESQL)) {
      workers.deliverOrdered(1);
      workers.first.store(unordered(0));
      workers.exceedGapTimeout();
      assertThat(workers.pauses()).singleElement().asString().contains("overtaken");
      assertThat(workers.applied()).containsExactly("1");

      Files.readAllLines(Path.of("..", "..", "ops", "README.md")).stream()
          .filter(line -> line.contains("update unordered_message"))
          .forEach(sql -> workers.execute(sql.replace("GROUP", CONSUMER_GROUP)));
      workers.drain();
      assertThat(workers.applied()).containsExactly("1", "0");
    }
  }

  @Test
  void offsetInTheRetryTopicProvesNoOrder() throws Exception {
    try (Workers workers = new Workers(DatabaseProduct.POSTGRESQL)) {
      workers.first.store(
          List.of(Entry.of(new ReceiptHandle("broker-a", 0, 0, false, true), message(5))));
      workers.exceedGapTimeout();

      assertThat(workers.pauses()).singleElement().asString().contains("retry topic");
      assertThat(workers.applied()).isEmpty();
    }
  }

  @ParameterizedTest
  @EachDatabase
  void duplicateOfADeferredMessageIsNotOutOfOrder(DatabaseProduct product) throws Exception {
    try (Workers workers = new Workers(product)) {
      assertThat(workers.second.admit(ordered(0))).isEmpty();
      DeferredRows.add(workers.fixture, message(0));
      workers.second.settled(handle(0, true));

      workers.first.store(unordered(0));
      workers.exceedGapTimeout();
      workers.drain();

      assertThat(workers.pauses()).isEmpty();
      assertThat(workers.applied()).containsExactly("0");
    }
  }

  @Test
  void slowGroupDoesNotDelayLaterUnorderedDeliveriesOfOtherGroups() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    try (Workers workers = new Workers(DatabaseProduct.POSTGRESQL)) {
      workers.fixture.handlerDoes((message, _) -> {
        if (message.messageGroup().equals("slow")) {
          release.await();
        }
        return Optional.empty();
      });
      workers.first.store(List.of(Entry.of(handle(0, false), Messages.unsequenced("slow", "0"))));
      workers.runUntil(() -> workers.fixture.runs() == 1);

      workers.first.store(unordered(1));
      workers.runUntil(() -> workers.applied().equals(List.of("1")));

      release.countDown();
      workers.runUntil(
          () -> workers.fixture.query("select event_id from deferred_message").isEmpty());
      assertThat(workers.fixture.effects("slow")).containsExactly("0");
    }
  }

  @Test
  void sequenceNumbersNeedNoOffsets() throws Exception {
    try (Workers workers = new Workers(DatabaseProduct.POSTGRESQL)) {
      workers.first.store(List.of(Entry.of(handle(70, false), Messages.sequenced("A", 1))));
      workers.drain();

      assertThat(workers.applied()).containsExactly("1");
    }
  }

  @Test
  void largeBodyBehindAGapIsOnlyReadWhileItHasAttempts() throws Exception {
    RawMessage fits = large(Messages.sequenced("A", 1));
    RawMessage crashes = large(Messages.sequenced("A", 2));
    try (Workers workers = new Workers(DatabaseProduct.POSTGRESQL)) {
      workers.fixture.setMaxBodyBytes(Long.MAX_VALUE);
      DecodingAttempts attempts = new DecodingAttempts(CONSUMER_GROUP, crashes.messageId());
      for (int i = 0; i <= ProcessingFixture.MAX_ATTEMPTS; i++) {
        workers.fixture.database().jdbi().useHandle(attempts::start);
      }
      workers.first.store(
          List.of(Entry.of(handle(70, false), fits), Entry.of(handle(80, false), crashes)));
      workers.runUntil(() -> !workers.applied().isEmpty() && !workers.pauses().isEmpty());

      workers.execute("update unordered_message set status = 'released'");
      workers.drain();
      assertThat(workers.applied()).containsExactly("1");
      assertThat(workers.fixture.query("select last_error from held_message"))
          .singleElement()
          .asString()
          .contains("raise the heap");
    }
  }

  private static RawMessage large(RawMessage message) {
    return Messages.with(message, "CE_contenttype", "text/plain")
        .withBody(new byte[(int) BodyLimits.harmless() + 1]);
  }

  @Test
  void storingOutlastsADatabaseFailure() throws Exception {
    try (Workers workers = new Workers(DatabaseProduct.POSTGRESQL)) {
      workers.execute("alter table unordered_message rename to hidden");
      Future<?> stored =
          workers.threads.submit(() -> {
            workers.first.store(unordered(0));
            return true;
          });
      await().during(Duration.ofMillis(200)).until(workers.first::hasUnstoredMessages);
      assertThat(workers.second.admit(ordered(1))).containsExactly(QUEUE);

      workers.execute("alter table hidden rename to unordered_message");
      stored.get();
      workers.drain();
      assertThat(workers.applied()).containsExactly("0");
    }
  }

  @Test
  void receivingWaitsWhileTooManyMessagesAreStored() throws Exception {
    try (Workers workers = new Workers(DatabaseProduct.POSTGRESQL)) {
      workers.first.store(
          IntStream.rangeClosed(0, QueueOrder.MAX_STORED)
              .mapToObj(offset -> unordered(offset).get(0))
              .toList());
      Future<?> capacity =
          workers.threads.submit(() -> {
            workers.first.awaitCapacity(() -> false);
            return true;
          });

      await().during(Duration.ofMillis(200)).until(() -> !capacity.isDone());
      workers.runUntil(capacity::isDone);
    }
  }

  @Test
  void consecutiveOrderedShipmentsNeedNoStatement() throws Exception {
    try (Workers workers = new Workers(DatabaseProduct.POSTGRESQL)) {
      workers.deliverOrdered(7);
      workers.execute("drop table queue_position");

      assertThat(workers.second.admit(ordered(8))).isEmpty();
    }
  }

  private static RawMessage message(int offset) {
    return Messages.unsequenced("A", Integer.toString(offset));
  }

  private static ReceiptHandle handle(int offset, boolean ordered) {
    return new ReceiptHandle(QUEUE.broker(), QUEUE.id(), offset, ordered, false);
  }

  private static List<ReceiptHandle> ordered(int offset) {
    return List.of(handle(offset, true));
  }

  private static List<Entry> unordered(int offset) {
    return List.of(Entry.of(handle(offset, false), message(offset)));
  }

  private static final class Workers implements AutoCloseable {
    private final AtomicLong now = new AtomicLong();
    private final ThreadPoolExecutor threads =
        new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    private final List<UnorderedReplay> replays = new ArrayList<>();
    private final ProcessingFixture fixture;
    private final QueueOrder first;
    private final QueueOrder second;

    Workers(DatabaseProduct product) {
      fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
      first = addWorker();
      second = addWorker();
    }

    private QueueOrder addWorker() {
      BrokerEvents monitor = TestEvents.broker(new SimpleMeterRegistry(), now::get);
      QueueOrder order = new QueueOrder(fixture.database(), CONSUMER_GROUP, "test", monitor);
      LaneScheduler lanes =
          new LaneScheduler(
              CONSUMER_GROUP,
              new LaneSettings(2, Optional.of(Duration.ofMillis(500)), 100, OptionalDouble.empty()),
              fixture.processing(),
              TestParts.withoutCrashes(now::get),
              threads,
              timer,
              System::nanoTime,
              fatal::add);
      fixture.processing().deferrals().refresh();
      OffsetExemption exemption =
          new OffsetExemption(
              new Decoder(CONSUMER_GROUP, KeyRules.DEFAULT), TestParts.SEQUENCES_FROM_ONE);
      replays.add(
          new UnorderedReplay(
              UUID.randomUUID().toString(),
              fixture.database().jdbi(),
              order,
              exemption,
              lanes,
              monitor,
              now::get));
      return order;
    }

    /** Lets the second worker process an ordered delivery. */
    void deliverOrdered(int offset) {
      assertThat(second.admit(ordered(offset))).isEmpty();
      fixture.processWithRetries(message(offset));
      second.settled(handle(offset, true));
    }

    void run(Duration elapsed) {
      now.addAndGet(elapsed.toNanos());
      replays.forEach(UnorderedReplay::run);
    }

    void runUntil(BooleanSupplier condition) {
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(20))
          .until(() -> {
            run(Duration.ofSeconds(1));
            return condition.getAsBoolean();
          });
    }

    /** A message that leaves the first table may only have been deferred. */
    void drain() {
      runUntil(() ->
          fixture
              .query("select 1 from unordered_message union all select 1 from deferred_message")
              .isEmpty());
    }

    void exceedGapTimeout() {
      for (int i = 0; i < 7; i++) {
        run(Duration.ofSeconds(8));
      }
    }

    void execute(String sql) {
      fixture.database().jdbi().useTransaction(handle -> handle.execute(sql));
    }

    List<String> applied() {
      return fixture.effects("A");
    }

    List<String> pauses() {
      return fixture.query("select reason from consumer_pause");
    }

    @Override
    public void close() {
      assertThat(fatal).isEmpty();
      threads.shutdownNow();
      timer.shutdownNow();
      fixture.close();
    }
  }
}
