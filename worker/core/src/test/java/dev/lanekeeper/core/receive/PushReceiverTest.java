package dev.lanekeeper.core.receive;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the leases and the receive sizes of push mode, with one handler and a manual clock. */
class PushReceiverTest {
  private static final Duration LEASE = ScriptedReceiver.LEASE;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ManualTimer timer = new ManualTimer();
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
  private final ScriptedConsumer consumer = new ScriptedConsumer();
  private final CompletableFuture<PushClient.Listener> listener = new CompletableFuture<>();
  private final CountDownLatch releaseHandler = new CountDownLatch(1);
  private final PushReceiver receiver =
      ScriptedReceiver.push(this::connect, lanes, timer, fatal::add);
  private int sequence;

  private PushClient connect(PushClient.Listener connection) {
    listener.complete(connection);
    return consumer.pushClient();
  }

  @BeforeEach
  void start() {
    receiver.start();
  }

  @AfterEach
  void close() throws InterruptedException {
    releaseHandler.countDown();
    receiver.stopReceiving();
    receiver.close(TIMEOUT, TIMEOUT);
    assertThat(lanes.awaitIdle(TIMEOUT)).isTrue();
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void leaseIsExtendedWhileItsHandlerRuns() throws InterruptedException {
    receiveAndBlock();

    timer.advance(LEASE.multipliedBy(2));

    assertThat(consumer.calls()).hasSize(6).allMatch(call -> call.matches("change .* " + LEASE));
  }

  @Test
  void pausedReceiverIsDrainedAfterItsLastCallsAndMessages() {
    fixture.handlerDoes((_, _) -> {
      releaseHandler.await();
      return Optional.empty();
    });
    PushClient.Call failing = nextCall();
    PushClient.Call last = nextCall();
    receiver.pause();

    failing.failed(new TimeoutException());
    assertThat(receiver.isDrained()).isFalse();
    CompletableFuture<Void> shipment = last.received(messages(1));
    assertThat(receiver.isDrained()).isFalse();

    releaseHandler.countDown();
    assertThat(shipment).succeedsWithin(TIMEOUT);
    await().atMost(TIMEOUT).until(receiver::isDrained);
  }

  /** An outage pauses the receiver before its leases are given up. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void leaseThatIsGivenUpIsShortenedAndNotExtended(boolean isPaused) throws InterruptedException {
    receiveAndBlock();
    if (isPaused) {
      receiver.pause();
    }

    receiver.giveUpLeases();
    timer.advance(LEASE);

    assertThat(consumer.calls())
        .singleElement()
        .asString()
        .startsWith("change ")
        .doesNotEndWith(LEASE.toString());
  }

  /**
   * At a single busy queue, each queue's calls would otherwise need rounds of their own to grow.
   */
  @Test
  void everyQueueBeginsWithAFullReceive() {
    assertThat(Stream.of("first", "second"))
        .map(queue -> listener.join().startReceive(queue).orElseThrow().size())
        .containsExactly(32, 32);
  }

  @Test
  void sizeShrinksIfResponseAndAcknowledgementAreSlow() {
    shrinkToOne();
    receiveFullShipment(0, 0);
    acknowledgementsTake(Duration.ofMillis(300));

    assertThat(IntStream.of(0, 0, 2, 2, 0).map(seconds -> receiveFullShipment(seconds, 0)))
        .containsExactly(2, 4, 8, 4, 2);
  }

  @ParameterizedTest
  @CsvSource({"PT0.3S, 2", "PT1S, 1"})
  void distantProxyIsToldFromALinkThatIsAlwaysCongested(Duration roundTrip, int size) {
    shrinkToOne();
    acknowledgementsTake(roundTrip);

    receiveFullShipment(2, 0);

    assertThat(nextCall().size()).isEqualTo(size);
  }

  @Test
  void emptyResponseAfterASlowAcknowledgementKeepsTheSize() {
    acknowledgementsTake(Duration.ofSeconds(1));
    assertThat(nextCall().received(messages(1))).succeedsWithin(TIMEOUT);

    PushClient.Call longPoll = nextCall();
    timer.advanceWithoutRunningTasks(ReceiveSettings.LONG_POLL);
    assertThat(longPoll.received(List.of())).succeedsWithin(TIMEOUT);

    assertThat(nextCall().size()).isEqualTo(32);
  }

  @Test
  void slowHandlerDoesNotKeepTheSizeSmall() {
    shrinkToOne();

    assertThat(IntStream.of(2, 2, 2).map(seconds -> receiveFullShipment(0, seconds)))
        .containsExactly(1, 2, 4);
  }

  /** If only one queue has a backlog, the calls of all queues take turns at its lock. */
  @Test
  void waitingForALockedQueueDoesNotKeepTheSizeSmall() {
    shrinkToOne();

    assertThat(IntStream.of(0, 0, 0).map(seconds -> receiveFullShipment(2, seconds)))
        .containsExactly(1, 2, 4);
  }

  @Test
  void waitingForAQueueThatASlowHandlerLocksDoesNotKeepTheSizeSmall() {
    shrinkToOne();

    assertThat(IntStream.of(2, 2, 2).map(seconds -> receiveFullShipment(seconds, seconds)))
        .containsExactly(1, 2, 4);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "3, 3", "32, 16"})
  void callThatMissesItsDeadlineIsRepeatedWithAtMostHalfAndWhatHasArrivedInTime(
      int arrived, int size) {
    assertThat(nextCall().received(messages(arrived))).succeedsWithin(TIMEOUT);
    assertThat(nextCall().received(messages(Math.min(arrived, 1)))).succeedsWithin(TIMEOUT);

    missDeadline();

    assertThat(nextCall().size()).isEqualTo(size);
  }

  @Test
  void connectionThatIsResetDuringALongPollKeepsTheSize() {
    PushClient.Call longPoll = nextCall();
    timer.advanceWithoutRunningTasks(ReceiveSettings.LONG_POLL);

    longPoll.failed(new IllegalStateException("reset"));

    assertThat(nextCall().size()).isEqualTo(32);
  }

  private void acknowledgementsTake(Duration time) {
    consumer.onAcknowledge(() -> timer.advanceWithoutRunningTasks(time));
  }

  private void shrinkToOne() {
    for (int current = nextCall().size(); current > 1; current /= 2) {
      missDeadline();
    }
  }

  private void missDeadline() {
    PushClient.Call late = nextCall();
    timer.advanceWithoutRunningTasks(Duration.ofSeconds(8));
    late.failed(new TimeoutException());
  }

  /** Returns the size of the call. */
  private int receiveFullShipment(int responseSeconds, int handlerSeconds) {
    fixture.handlerDoes((_, _) -> {
      timer.advanceWithoutRunningTasks(Duration.ofSeconds(handlerSeconds));
      return Optional.empty();
    });
    PushClient.Call call = nextCall();
    int size = call.size();
    timer.advanceWithoutRunningTasks(Duration.ofSeconds(responseSeconds));
    assertThat(call.received(messages(size))).succeedsWithin(TIMEOUT);
    return size;
  }

  private void receiveAndBlock() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    fixture.handlerDoes((_, _) -> {
      started.countDown();
      releaseHandler.await();
      return Optional.empty();
    });
    var _ = nextCall().received(messages(1));
    assertThat(started.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private PushClient.Call nextCall() {
    return listener.join().startReceive("queue").orElseThrow();
  }

  private List<MessageView> messages(int count) {
    return Stream.<MessageView>generate(() -> TestViews.view(sequenced("A", ++sequence)))
        .limit(count)
        .toList();
  }
}
