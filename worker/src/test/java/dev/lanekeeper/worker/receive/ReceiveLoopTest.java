package dev.lanekeeper.worker.receive;

import static dev.lanekeeper.worker.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.program.Listeners;
import dev.lanekeeper.program.jdbc.Engine;
import dev.lanekeeper.worker.lane.LaneScheduler;
import dev.lanekeeper.worker.lane.LaneSettings;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.observe.WorkerMetrics;
import dev.lanekeeper.worker.process.CrashDetection;
import dev.lanekeeper.worker.process.OnExhausted;
import dev.lanekeeper.worker.store.FirstSequence;
import dev.lanekeeper.worker.testing.ProcessingFixture;
import dev.lanekeeper.worker.trace.MessageTraces;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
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
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.exception.NotFoundException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A batch of two messages of one group on its way through a receive loop, the first in work. */
class ReceiveLoopTest {
  private static final Duration LEASE = ScriptedReceiver.LEASE;
  private static final Duration SOON = Duration.ofSeconds(30);

  private final ProcessingFixture fixture =
      new ProcessingFixture(Engine.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ManualTimer timer = new ManualTimer();
  private final List<Throwable> fatal = new ArrayList<>();
  private final LaneScheduler lanes =
      new LaneScheduler(
          ProcessingFixture.CONSUMER_GROUP,
          LaneSettings.STRICT,
          fixture.processing(),
          new CrashDetection(System::nanoTime, () -> false),
          threads,
          timer,
          System::nanoTime,
          fatal::add);
  private final ScriptedConsumer consumer = new ScriptedConsumer();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final List<CompletableFuture<List<MessageView>>> unanswered = new ArrayList<>();
  private final CountDownLatch inWork = new CountDownLatch(1);
  private final CountDownLatch goOn = new CountDownLatch(1);
  private final SimpleReceiver receiver =
      ScriptedReceiver.create(
          lanes,
          timer,
          Listeners.of(new WorkerMetrics(registry, Clock.systemUTC(), timer::nanoTime)),
          MessageTraces.OFF,
          fatal::add);

  @AfterEach
  void close() throws InterruptedException {
    receiver.stopReceiving();
    goOn.countDown();
    unanswered.forEach(receive -> receive.complete(List.of()));
    receiver.close(Duration.ZERO, SOON);
    assertThat(lanes.awaitIdle(SOON)).isTrue();
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void handlerNeverStartsOnALeaseThatHasEnded() throws Exception {
    takeTwo();
    timer.standStill(LEASE);
    goOn.countDown();
    awaitEndOfBatch();

    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.runs()).isEqualTo(1);
    assertThat(consumer.calls()).isEmpty();
    assertThat(acknowledged("late")).isEqualTo(1);
    assertThat(registry.get("lanekeeper.leases.lost").counter().count()).isEqualTo(2);
  }

  @Test
  void waitingMessageIsExtendedToo() throws Exception {
    takeTwo();
    timer.pass(LEASE.multipliedBy(3));
    goOn.countDown();
    awaitEndOfBatch();

    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(acknowledged("accepted")).isEqualTo(2);
    assertThat(registry.get("lanekeeper.leases.lost").counter().count()).isZero();
  }

  /** One that is committed by its offset would take those before it along (worker/design.md). */
  @Test
  void noneIsAcknowledgedBeforeThoseBeforeItAreSettled() throws Exception {
    handlerOfGroupAWaits();
    consumer.delivers(views(sequenced("A", 1), sequenced("B", 1), sequenced("C", 1)));
    start();
    await().atMost(SOON).until(() -> fixture.effects("C").equals(List.of("1")));

    assertThat(fixture.effects("B")).containsExactly("1");
    assertThat(consumer.calls()).isEmpty();

    goOn.countDown();
    awaitEndOfBatch();
    assertThat(acknowledged("accepted")).isEqualTo(3);
  }

  @Test
  void blockedBatchDoesNotBlockTheLoopWhileAHandlerIsIdle() throws Exception {
    takeTwo();

    consumer.delivers(views(sequenced("B", 1)));

    await().atMost(SOON).until(() -> acknowledged("accepted") == 1);
    assertThat(fixture.effects("B")).containsExactly("1");
    assertThat(fixture.effects("A")).isEmpty();
  }

  @Test
  void loopDoesNotReceiveWhileAllHandlersAreBusy() throws Exception {
    fixture.handlerDoes(
        (message, handle) -> {
          inWork.countDown();
          goOn.await();
          return Optional.empty();
        });
    consumer.delivers(views(sequenced("A", 1), sequenced("B", 1)));
    consumer.delivers(views(sequenced("C", 1)));

    start();

    await().during(Duration.ofMillis(600)).until(() -> lanes.lanes() == 2);
  }

  /** Its lease would end while others of its batch are in work. */
  @Test
  void acknowledgeThatFailsIsTriedAgainWhileTheNextMessageIsInWork() throws Exception {
    handlerOfGroupAWaits();
    consumer.refuses(true);
    consumer.delivers(views(sequenced("B", 1), sequenced("A", 1)));
    start();
    await().atMost(SOON).until(() -> acknowledged("refused") == 1);

    assertThat(fixture.effects("A")).isEmpty();
    assertThat(consumer.calls()).hasSizeGreaterThan(1).containsOnly("acknowledge handle-0");

    consumer.refuses(false);
    goOn.countDown();
    awaitEndOfBatch();
    assertThat(acknowledged("accepted")).isEqualTo(1);
  }

  @Test
  void acknowledgeThatIsUnderWayIsCountedWhenTheLoopIsCutOff() throws Exception {
    consumer.holdsAcknowledges(true);
    consumer.delivers(views(sequenced("B", 1)));
    receiver.start(consumer, 1, Duration.ZERO);
    await().atMost(SOON).until(() -> consumer.calls().size() == 1);
    assertThat(cutOff()).as("its message is settled").isFalse();

    assertThat(acknowledged("refused")).isEqualTo(1);
  }

  @Test
  void stopAcknowledgesWhatIsInWorkAndHandsBackWhatWaits() throws Exception {
    takeTwo();
    receiver.stopReceiving();
    lanes.stop();
    assertFirstIsAcknowledgedAndSecondHandedBack();
  }

  /**
   * A proxy that answers nothing costs a stop the time of one hand-back, and not of one for each.
   */
  @Test
  void messagesOfABatchAreHandedBackTogether() throws Exception {
    handlerOfGroupAWaits();
    consumer.holdsExtensions(true);

    consumer.delivers(views(sequenced("A", 1), sequenced("A", 2), sequenced("A", 3)));
    start();
    receiver.stopReceiving();
    lanes.stop();
    goOn.countDown();
    await().atMost(SOON).until(() -> consumer.calls().size() == 3);
    assertThat(receiver.isReceiving()).as("no return is answered yet").isFalse();
    assertThat(handedBack()).isEqualTo(2);
  }

  @Test
  void cutOffCountsEachOnceWhileHandBacksAreUnderWay() throws Exception {
    handlerOfGroupAWaits();
    consumer.holdsExtensions(true);
    consumer.delivers(views(sequenced("A", 1), sequenced("A", 2)));
    start();
    receiver.stopReceiving();
    lanes.stop();
    goOn.countDown();
    await().atMost(SOON).until(() -> acknowledged("accepted") == 1);
    cutOff();

    assertThat(acknowledged("accepted")).isEqualTo(1);
    assertThat(handedBack()).isEqualTo(1);
  }

  @Test
  void outageHandsBackWhatWaits() throws Exception {
    takeTwo();
    lanes.pause();
    assertFirstIsAcknowledgedAndSecondHandedBack();
  }

  /**
   * The time to stop is over: what is left of the batch comes again at once, not with its lease.
   */
  @Test
  void cutOffHandsBackWhatIsInWorkAndWhatWaitsBehindIt() throws Exception {
    takeTwo();
    assertThat(cutOff()).isTrue();

    assertThat(consumer.calls())
        .containsExactly("change handle-0 PT0.01S", "change handle-0 PT0.01S");
    assertThat(handedBack()).isEqualTo(2);

    goOn.countDown();
    assertThat(lanes.awaitIdle(SOON)).isTrue();
    assertThat(fixture.effects("A")).as("no other handler starts").containsExactly("1");
  }

  @Test
  void loopThatHasNothingInHandIsNotCutOff() throws Exception {
    unanswered.add(consumer.leavesUnanswered());
    receiver.start(consumer, 1, Duration.ZERO);
    assertThat(cutOff()).isFalse();
  }

  /** A client that is closed while a receive is under way may leave it without an end. */
  @Test
  void receiveThatIsNeverAnsweredIsLeftAndWhatItBringsLateIsHandedBack() throws Exception {
    CompletableFuture<List<MessageView>> unanswered = consumer.leavesUnanswered();
    takeTwo();
    unanswered.complete(views(sequenced("B", 1)));
    goOn.countDown();
    awaitEndOfBatch();

    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(fixture.effects("B")).isEmpty();
    assertThat(consumer.calls()).contains("change handle-0 PT0.01S");
    assertThat(failures()).isEqualTo(1);
  }

  /** The proxy answers so while the only broker that has the topic is down. */
  @Test
  void topicThatIsNotFoundIsAskedForAgain() throws Exception {
    consumer
        .leavesUnanswered()
        .completeExceptionally(new NotFoundException(40402, "r", "no topic route info"));
    takeTwo();
    goOn.countDown();
    awaitEndOfBatch();

    assertThat(failures()).isEqualTo(1);
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  private void assertFirstIsAcknowledgedAndSecondHandedBack() throws InterruptedException {
    goOn.countDown();
    awaitEndOfBatch();

    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(consumer.calls()).containsExactly("acknowledge handle-0", "change handle-0 PT0.01S");
    assertThat(acknowledged("accepted")).isEqualTo(1);
    assertThat(handedBack()).isEqualTo(1);
  }

  private void takeTwo() throws InterruptedException {
    handlerOfGroupAWaits();
    consumer.delivers(views(sequenced("A", 1), sequenced("A", 2)));
    start();
  }

  private void handlerOfGroupAWaits() {
    fixture.handlerDoes(
        (message, handle) -> {
          if (message.messageGroup().equals("A")) {
            inWork.countDown();
            goOn.await();
          }
          return Optional.empty();
        });
  }

  private void start() throws InterruptedException {
    receiver.start(consumer, 1, Duration.ZERO);
    assertThat(inWork.await(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private static List<MessageView> views(RawMessage... messages) {
    return Arrays.stream(messages).<MessageView>map(TestViews::view).toList();
  }

  private void awaitEndOfBatch() throws InterruptedException {
    receiver.stopReceiving();
    assertThat(receiver.close(SOON, SOON)).isTrue();
  }

  /** Stops at once, and returns whether a message was unfinished. */
  private boolean cutOff() {
    receiver.stopReceiving();
    return !receiver.close(Duration.ZERO, SOON);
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
