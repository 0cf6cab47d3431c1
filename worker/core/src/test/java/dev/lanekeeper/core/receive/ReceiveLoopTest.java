package dev.lanekeeper.core.receive;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.TestParts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.exception.NotFoundException;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the receive loop, mostly with a shipment of two messages of one group whose first is being
 * processed.
 */
class ReceiveLoopTest {
  private static final Duration LEASE = ScriptedReceiver.LEASE;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ManualTimer timer = new ManualTimer();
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
  private final ScriptedConsumer consumer = new ScriptedConsumer();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final List<CompletableFuture<List<MessageView>>> unanswered = new ArrayList<>();
  private final CountDownLatch handlerStarted = new CountDownLatch(1);
  private final CountDownLatch releaseHandler = new CountDownLatch(1);
  private final SimpleReceiver receiver =
      ScriptedReceiver.create(
          lanes,
          timer,
          Listeners.of(TestEvents.broker(registry, timer::nanoTime)),
          MessageTraces.OFF,
          fatal::add);

  @AfterEach
  void close() throws InterruptedException {
    receiver.stopReceiving();
    releaseHandler.countDown();
    unanswered.forEach(receive -> receive.complete(List.of()));
    receiver.close(Duration.ZERO, TIMEOUT);
    assertThat(lanes.awaitIdle(TIMEOUT)).isTrue();
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void handlerNeverStartsOnAnExpiredLease() throws Exception {
    receiveTwo();
    timer.advanceWithoutRunningTasks(LEASE);
    releaseHandler.countDown();
    awaitEndOfShipment();

    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.runs()).isEqualTo(1);
    assertThat(consumer.calls()).isEmpty();
    assertThat(acknowledged("late")).isEqualTo(1);
    assertThat(registry.get("lanekeeper.leases.lost").counter().count()).isEqualTo(2);
  }

  @Test
  void pausedReceiverIsDrainedAfterItsLastCallAndMessages() throws Exception {
    handlerOfGroupAWaits();
    CompletableFuture<List<MessageView>> last = pauseDuringACall();

    last.complete(views(sequenced("A", 1)));
    handlerStarted.await();
    assertThat(receiver.isDrained()).isFalse();

    releaseHandler.countDown();
    await().atMost(TIMEOUT).until(receiver::isDrained);
    assertThat(acknowledged("accepted")).isEqualTo(1);
  }

  @Test
  void pausedReceiverIsDrainedDuringTheBackoffAfterAFailedCall() {
    pauseDuringACall().completeExceptionally(new IllegalStateException("the proxy is down"));

    await().atMost(TIMEOUT).until(receiver::isDrained);
  }

  private CompletableFuture<List<MessageView>> pauseDuringACall() {
    CompletableFuture<List<MessageView>> call = consumer.leavesUnanswered();
    receiver.start(consumer.connection(() -> 1), 1, TIMEOUT);
    await().atMost(TIMEOUT).until(() -> consumer.unusedUnanswered() == 0);
    receiver.pause();
    assertThat(receiver.isDrained()).isFalse();
    return call;
  }

  @Test
  void waitingMessageIsExtendedToo() throws Exception {
    receiveTwo();
    timer.advance(LEASE.multipliedBy(3));
    releaseHandler.countDown();
    awaitEndOfShipment();

    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(acknowledged("accepted")).isEqualTo(2);
    assertThat(registry.get("lanekeeper.leases.lost").counter().count()).isZero();
  }

  /** Committing an offset would also acknowledge the earlier messages (worker/design.md). */
  @Test
  void messageIsNotAcknowledgedUntilEarlierOnesAreSettled() throws Exception {
    handlerOfGroupAWaits();
    consumer.delivers(views(sequenced("A", 1), sequenced("B", 1), sequenced("C", 1)));
    start();
    await().atMost(TIMEOUT).until(() -> fixture.effects("C").equals(List.of("1")));

    assertThat(fixture.effects("B")).containsExactly("1");
    assertThat(consumer.calls()).isEmpty();

    releaseHandler.countDown();
    awaitEndOfShipment();
    assertThat(acknowledged("accepted")).isEqualTo(3);
  }

  @Test
  void blockedShipmentDoesNotBlockTheLoopWhileAHandlerIsIdle() throws Exception {
    receiveTwo();

    consumer.delivers(views(sequenced("B", 1)));

    await().atMost(TIMEOUT).until(() -> acknowledged("accepted") == 1);
    assertThat(fixture.effects("B")).containsExactly("1");
    assertThat(fixture.effects("A")).isEmpty();
  }

  @Test
  void slowQueueDoesNotDelayTheAcknowledgementOfOthersInItsShipment() throws Exception {
    handlerOfGroupAWaits();
    MessageViewImpl slow = TestViews.view(sequenced("A", 1));
    MessageViewImpl quick = TestViews.view(sequenced("B", 1));
    slow.setReceiptHandle("0 0 0 999 0 broker-a 0 0");
    quick.setReceiptHandle("0 0 0 999 0 broker-a 1 0");
    consumer.delivers(List.of(slow, quick));
    start();

    await().atMost(TIMEOUT).until(() -> acknowledged("accepted") == 1);
    assertThat(consumer.calls()).containsExactly("acknowledge " + quick.getReceiptHandle());

    releaseHandler.countDown();
    awaitEndOfShipment();
    assertThat(acknowledged("accepted")).isEqualTo(2);
  }

  @Test
  void loopDoesNotReceiveWhileAllHandlersAreBusy() throws Exception {
    fixture.handlerDoes((_, _) -> {
      handlerStarted.countDown();
      releaseHandler.await();
      return Optional.empty();
    });
    consumer.delivers(views(sequenced("A", 1), sequenced("B", 1)));
    consumer.delivers(views(sequenced("C", 1)));

    start();

    await().during(Duration.ofMillis(600)).until(() -> lanes.lanes() == 2);
  }

  @Test
  void openReceiveCallsFollowTheNumberOfQueues() {
    for (int i = 0; i < 5; i++) {
      unanswered.add(consumer.leavesUnanswered());
    }
    AtomicInteger queues = new AtomicInteger(2);

    receiver.start(consumer.connection(queues::get), 4, TIMEOUT);
    await().during(Duration.ofMillis(300)).until(() -> consumer.unusedUnanswered() == 3);

    queues.set(8);
    await().atMost(TIMEOUT).until(() -> consumer.unusedUnanswered() == 1);
  }

  /** Otherwise its lease would expire while the rest of the shipment is processed. */
  @Test
  void failedAcknowledgementIsRetriedWhileTheNextMessageRuns() throws Exception {
    handlerOfGroupAWaits();
    consumer.refuses(true);
    consumer.delivers(views(sequenced("B", 1), sequenced("A", 1)));
    start();
    await().atMost(TIMEOUT).until(() -> acknowledged("refused") == 1);

    assertThat(fixture.effects("A")).isEmpty();
    assertThat(consumer.calls()).hasSizeGreaterThan(1).containsOnly("acknowledge handle-0");

    consumer.refuses(false);
    releaseHandler.countDown();
    awaitEndOfShipment();
    assertThat(acknowledged("accepted")).isEqualTo(1);
  }

  @Test
  void pendingAcknowledgementIsCountedOnAbort() throws Exception {
    consumer.holdsAcknowledges(true);
    consumer.delivers(views(sequenced("B", 1)));
    receiver.start(consumer.connection(() -> 1), 1, Duration.ZERO);
    await().atMost(TIMEOUT).until(() -> consumer.calls().size() == 1);
    assertThat(abort()).as("its message is settled").isFalse();

    assertThat(acknowledged("refused")).isEqualTo(1);
  }

  @Test
  void stopAcknowledgesRunningMessagesAndHandsBackWaitingOnes() throws Exception {
    receiveTwo();
    receiver.stopReceiving();
    lanes.stop();
    assertFirstIsAcknowledgedAndSecondHandedBack();
  }

  /** An unresponsive proxy then delays shutdown by one request timeout, not one per message. */
  @Test
  void messagesOfAShipmentAreHandedBackTogether() throws Exception {
    handlerOfGroupAWaits();
    consumer.holdsExtensions(true);

    consumer.delivers(views(sequenced("A", 1), sequenced("A", 2), sequenced("A", 3)));
    start();
    receiver.stopReceiving();
    lanes.stop();
    releaseHandler.countDown();
    await().atMost(TIMEOUT).until(() -> consumer.calls().size() == 3);
    assertThat(receiver.isReceiving()).as("the hand-backs are still pending").isFalse();
    assertThat(handedBack()).isEqualTo(2);
  }

  @Test
  void abortCountsEachMessageOnceWhileHandBacksArePending() throws Exception {
    handlerOfGroupAWaits();
    consumer.holdsExtensions(true);
    consumer.delivers(views(sequenced("A", 1), sequenced("A", 2)));
    start();
    receiver.stopReceiving();
    lanes.stop();
    releaseHandler.countDown();
    await().atMost(TIMEOUT).until(() -> acknowledged("accepted") == 1);
    abort();

    assertThat(acknowledged("accepted")).isEqualTo(1);
    assertThat(handedBack()).isEqualTo(1);
  }

  @Test
  void leasesAreGivenUpWhileTheirHandlerHangs() throws Exception {
    receiveTwo();
    receiver.pause(); // As in an outage.

    receiver.giveUpLeases();
    assertThat(consumer.calls()).containsExactly("change handle-0 PT6S", "change handle-0 PT6S");
    releaseHandler.countDown();
    awaitEndOfShipment();

    assertThat(fixture.effects("A")).as("no other handler starts").containsExactly("1");
    assertThat(consumer.calls()).hasSize(2);
  }

  @Test
  void outageHandsBackWaitingMessages() throws Exception {
    receiveTwo();
    lanes.pause();
    assertFirstIsAcknowledgedAndSecondHandedBack();
  }

  /**
   * After the drain timeout, the rest of the shipment is redelivered without waiting for its lease.
   */
  @Test
  void abortHandsBackRunningAndWaitingMessages() throws Exception {
    receiveTwo();
    assertThat(abort()).isTrue();

    assertThat(consumer.calls())
        .containsExactly("change handle-0 PT0.01S", "change handle-0 PT0.01S");
    assertThat(handedBack()).isEqualTo(2);

    releaseHandler.countDown();
    assertThat(lanes.awaitIdle(TIMEOUT)).isTrue();
    assertThat(fixture.effects("A")).as("no other handler starts").containsExactly("1");
  }

  @Test
  void abortOfAnIdleLoopReportsNoUnfinishedMessage() throws Exception {
    unanswered.add(consumer.leavesUnanswered());
    receiver.start(consumer.connection(() -> 1), 1, Duration.ZERO);
    assertThat(abort()).isFalse();
  }

  /** Closing a client may leave a pending receive call incomplete forever. */
  @Test
  void unansweredReceiveIsAbandonedAndItsLateMessagesAreHandedBack() throws Exception {
    CompletableFuture<List<MessageView>> unanswered = consumer.leavesUnanswered();
    receiveTwo();
    unanswered.complete(views(sequenced("B", 1)));
    releaseHandler.countDown();
    awaitEndOfShipment();

    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(fixture.effects("B")).isEmpty();
    assertThat(consumer.calls()).contains("change handle-0 PT0.01S");
    assertThat(failures()).isEqualTo(1);
  }

  /** The proxy returns this error while the topic's only broker is down. */
  @Test
  void receiveIsRetriedWhenTheTopicIsNotFound() throws Exception {
    consumer
        .leavesUnanswered()
        .completeExceptionally(new NotFoundException(40402, "r", "no topic route info"));
    receiveTwo();
    releaseHandler.countDown();
    awaitEndOfShipment();

    assertThat(failures()).isEqualTo(1);
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  private void assertFirstIsAcknowledgedAndSecondHandedBack() throws InterruptedException {
    releaseHandler.countDown();
    awaitEndOfShipment();

    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(consumer.calls()).containsExactly("acknowledge handle-0", "change handle-0 PT0.01S");
    assertThat(acknowledged("accepted")).isEqualTo(1);
    assertThat(handedBack()).isEqualTo(1);
  }

  private void receiveTwo() throws InterruptedException {
    handlerOfGroupAWaits();
    consumer.delivers(views(sequenced("A", 1), sequenced("A", 2)));
    start();
  }

  private void handlerOfGroupAWaits() {
    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().equals("A")) {
        handlerStarted.countDown();
        releaseHandler.await();
      }
      return Optional.empty();
    });
  }

  private void start() throws InterruptedException {
    receiver.start(consumer.connection(() -> 1), 1, Duration.ZERO);
    assertThat(handlerStarted.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private static List<MessageView> views(RawMessage... messages) {
    return Arrays.stream(messages).<MessageView>map(TestViews::view).toList();
  }

  private void awaitEndOfShipment() throws InterruptedException {
    receiver.stopReceiving();
    assertThat(receiver.close(TIMEOUT, TIMEOUT)).isTrue();
  }

  /** Stops at once, and returns whether a message was unfinished. */
  private boolean abort() {
    receiver.stopReceiving();
    return !receiver.close(Duration.ZERO, TIMEOUT);
  }

  private double failures() {
    return registry.get("lanekeeper.receive.failures").counter().count();
  }

  private double handedBack() {
    return registry.get("lanekeeper.handed.back").counter().count();
  }

  private double acknowledged(String result) {
    return registry.get("lanekeeper.acknowledgements").tag("result", result).counter().count();
  }
}
