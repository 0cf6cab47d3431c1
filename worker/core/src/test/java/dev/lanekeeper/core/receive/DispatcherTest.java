package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import apache.rocketmq.v2.Encoding;
import apache.rocketmq.v2.Message;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.SystemProperties;
import dev.lanekeeper.common.broker.DeliveryCalls;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.LaneSettings;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.shaded.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Which received messages are acknowledged, returned or kept, with one handler. A message's id is
 * its body, and begins with its group. Each group has its own queue.
 */
class DispatcherTest implements DeliveryCalls, DeliveryFilter {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The delivery from which a message is stored instead of returned. */
  private static final int NEAR_LIMIT = 5;

  /** The delivery from which a message that cannot be stored is kept. */
  private static final int SPENT = 7;

  /** Enough for three bodies. */
  private final ReceiveBudget budget = new ReceiveBudget(6, Long.MAX_VALUE);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ManualTimer timer = new ManualTimer();
  private final HurriedTimer retryTimer = new HurriedTimer();
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private final Set<String> overtakingIds = ConcurrentHashMap.newKeySet();
  private final Set<String> filteredIds = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> handlerWaits = new CompletableFuture<>();
  private final CompletableFuture<Boolean> handlerMayEnd = new CompletableFuture<>();
  private final Gate gate = new Gate();
  private final ReceiveSwitch receiving =
      new ReceiveSwitch(new ClientWatchdog(timer::nanoTime), retryTimer);
  private final LaneScheduler lanes =
      new LaneScheduler(
          ProcessingFixture.CONSUMER_GROUP,
          new LaneSettings(1, Optional.empty(), /* maxDeferred= */ 10, OptionalDouble.empty()),
          fixture.processing(),
          TestParts.withoutCrashes(System::nanoTime),
          threads,
          timer,
          System::nanoTime,
          fatal::add);
  private volatile String slowId = "";
  private volatile Runnable beforeSettling = () -> {};
  private final Dispatcher dispatcher =
      new DispatcherFactory(
              TIMEOUT,
              ScriptedReceiver.LEASE,
              timer,
              this,
              lanes,
              gate,
              ScriptedReceiver.events(Listeners.of()),
              MessageTraces.OFF,
              System::nanoTime,
              fatal::add)
          .create(
              new BrokerCalls(this, Optional.empty(), this, TIMEOUT),
              budget,
              this::maxDeliveries,
              receiving);

  @BeforeEach
  void start() {
    fixture.handlerDoes((message, _) -> {
      bodies.add(message.text());
      if (message.dedupKey().id().equals(slowId)) {
        handlerWaits.complete(true);
        handlerMayEnd.join();
      }
      return Optional.empty();
    });
  }

  @AfterEach
  void close() throws InterruptedException {
    handlerMayEnd.complete(true);
    receiving.stop();
    dispatcher.close(TIMEOUT);
    lanes.awaitIdle(TIMEOUT);
    Stream.of(threads, timer, retryTimer).forEach(ThreadPoolExecutor::shutdownNow);
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  /** The pause comes while the dispatcher deals with the first queue. */
  @Test
  void queueThatHasEndedWithoutAResultIsReturned() {
    slowId = "A1";
    beforeSettling =
        () -> {
          pauseAfterTheSlowMessage();
          eventually(() -> lanes.lanes() == 0);
        };

    dispatch(1, "A1", "B1");

    assertSettled("acknowledge A1", "return B1");
    assertThat(bodies).containsExactly("A1");
  }

  @Test
  void onlyFinishedMessagesAreAcknowledgedWhileTheirShipmentRuns() {
    slowId = "A2";
    dispatch(1, "A1", "A2", "A3");
    eventually(() -> calls.equals(List.of("acknowledge A1")));

    pauseAfterTheSlowMessage();

    assertSettled("acknowledge A1", "acknowledge A2", "return A3");
  }

  @Test
  void finishedQueueIsAcknowledgedBesideAnUnfinishedOne() {
    slowId = "A1";
    beforeSettling =
        () -> {
          handlerMayEnd.complete(true);
          eventually(() -> lanes.lanes() == 0);
        };

    dispatch(1, "A1", "B1", "B2");

    assertSettled("acknowledge A1", "acknowledge B1", "acknowledge B2");
  }

  @Test
  void queueThatWouldOvertakeIsReturnedAndTheOthersRun() {
    overtakingIds.add("A1");

    dispatch(1, "A1", "A2", "B1");

    assertSettled("return A1", "return A2", "acknowledge B1");
    assertThat(bodies).containsExactly("B1");
    assertThat(dispatcher.awaitsRedelivery()).isTrue();
  }

  @Test
  void messagesThatTheFilterHasTakenAreLeftAlone() {
    filteredIds.addAll(List.of("A1", "A2", "A3"));

    dispatch(1, "A1", "A2", "A3");

    assertSettled();
    assertThat(dispatcher.awaitsRedelivery()).isFalse();
    assertThat(bodies).isEmpty();
  }

  @Test
  void messageWithoutItsBodyIsNotProcessedBesideOneThatTheFilterHasTaken() {
    filteredIds.add("B1");

    dispatch(1, "B1", "A1", "A2", "A3");

    assertSettled("acknowledge A1", "acknowledge A2", "return A3");
  }

  @Test
  void messagesWithoutMemoryForTheirBodiesAreReturned() {
    dispatch(1, "A1", "A2", "A3", "A4", "B1");

    assertSettled("acknowledge A1", "acknowledge A2", "acknowledge A3", "return A4", "return B1");
    assertThat(bodies).containsExactly("A1", "A2", "A3");
  }

  @Test
  void messagesNearTheirLimitAreStoredInOrderWithTheirBodies() {
    lanes.pause();

    dispatch(NEAR_LIMIT, "A1", "A2", "A3", "A4", "A5");

    assertSettled(
        "acknowledge A1", "acknowledge A2", "acknowledge A3", "acknowledge A4", "acknowledge A5");
    assertThat(
            fixture.query("select encode(body, 'escape') from deferred_message order by position"))
        .containsExactly("A1", "A2", "A3", "A4", "A5");
  }

  @Test
  void keptShipmentRunsOnlyAfterItsPredecessors() {
    overtakingIds.add("A1");
    dispatch(SPENT, "A1", "A2");
    eventually(() -> gate.has(Hindrance.KEEPING));
    awaitRetries();
    assertThat(bodies).isEmpty();
    assertThat(calls).isEmpty();

    overtakingIds.clear();

    assertSettled("acknowledge A1", "acknowledge A2");
    assertThat(bodies).containsExactly("A1", "A2");
  }

  @Test
  void keptShipmentRunsWithItsBodiesOnceThereIsMemory() {
    fixture.execute("alter table deferred_message add check (false)");
    List<MessageView> others = receive(1, "B1", "B2", "B3");
    dispatch(SPENT, "A1", "A2", "A3", "A4");
    eventually(() -> gate.has(Hindrance.KEEPING));
    awaitRetries();
    assertThat(dispatcher.hasMessagesNearLimit()).as("a pause must wait").isTrue();
    assertThat(calls).isEmpty();

    budget.release(others);

    assertSettled("acknowledge A1", "acknowledge A2", "acknowledge A3", "acknowledge A4");
    assertThat(bodies).containsExactly("A1", "A2", "A3", "A4");
  }

  /** Its messages would otherwise block their queue for good, because their leases are extended. */
  @Test
  void failureOfADispatcherThreadStopsTheWorker() {
    Error failure = new OutOfMemoryError();
    beforeSettling =
        () -> {
          throw failure;
        };
    lanes.pause();

    dispatch(1, "A1");

    eventually(() -> fatal.remove(failure));
  }

  @Test
  void closingReturnsTheMessagesOfARunningHandler() {
    slowId = "A2";
    dispatch(1, "A1", "A2");
    eventually(() -> calls.contains("acknowledge A1"));
    assertThat(dispatcher.awaitIdle(Duration.ofMillis(1))).isFalse();

    assertThat(dispatcher.close(TIMEOUT)).isFalse();

    assertThat(calls).containsExactly("acknowledge A1", "return A2");
  }

  @Test
  void closedDispatcherLeavesMessagesToTheBroker() {
    dispatcher.close(TIMEOUT);

    assertThat(dispatcher.dispatchAsync(receive(1, "A1"))).isCompleted();

    assertThat(dispatcher.isIdle()).isTrue();
    assertThat(calls).isEmpty();
  }

  /** Also asserts that nothing is left over that would delay further messages or a pause. */
  private void assertSettled(String... expected) {
    assertThat(dispatcher.awaitIdle(TIMEOUT)).isTrue();
    dispatcher.giveUpLeases();
    timer.advance(ScriptedReceiver.LEASE.dividedBy(2));

    assertThat(calls).containsExactlyInAnyOrder(expected);
    assertThat(calls.stream().filter(call -> call.startsWith("acknowledge A"))).isSorted();
    assertThat(receive(1, "C1", "C2", "C3")).noneMatch(budget::isRefused);
    assertThat(dispatcher.hasMessagesNearLimit()).isFalse();
    assertThat(gate.has(Hindrance.KEEPING)).isFalse();
  }

  private void pauseAfterTheSlowMessage() {
    handlerWaits.join();
    lanes.pause();
    handlerMayEnd.complete(true);
  }

  private void awaitRetries() {
    long before = retryTimer.getCompletedTaskCount();
    eventually(() -> retryTimer.getCompletedTaskCount() > before + 2);
  }

  private static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(5)).atMost(TIMEOUT).until(condition);
  }

  private void dispatch(int delivery, String... ids) {
    var _ = dispatcher.dispatchAsync(receive(delivery, ids));
  }

  private List<MessageView> receive(int delivery, String... ids) {
    return List.copyOf(
        budget.decode(Stream.of(ids).map(id -> message(id, delivery)).toList(), null));
  }

  private static Message message(String id, int delivery) {
    String group = id.substring(0, 1);
    return Message.newBuilder()
        .setTopic(Resource.newBuilder().setName("test"))
        .putAllUserProperties(Messages.unsequenced(group, id).properties())
        .setBody(ByteString.copyFromUtf8(id))
        .setSystemProperties(
            SystemProperties.newBuilder()
                .setMessageId(id)
                .setMessageGroup(group)
                .setBodyEncoding(Encoding.IDENTITY)
                .setDeliveryAttempt(delivery)
                .setReceiptHandle("0 0 0 999 0 broker-" + group + " 0 " + id.substring(1)))
        .build();
  }

  private static String id(MessageView message) {
    return message.getMessageId().toString();
  }

  /** The dispatcher asks for this before it gives an unfinished queue a thread. */
  private int maxDeliveries() {
    beforeSettling.run();
    return DeliveryBudget.STOCK_LIMIT;
  }

  @Override
  public CompletableFuture<Void> acknowledgeAsync(MessageView message) {
    calls.add("acknowledge " + id(message));
    return CompletableFuture.allOf();
  }

  @Override
  public CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration time) {
    calls.add((time.equals(ScriptedReceiver.LEASE) ? "extend " : "return ") + id(message));
    return CompletableFuture.allOf();
  }

  @Override
  public List<MessageView> admit(List<MessageView> shipment, DeliveryCalls unused) {
    return shipment.stream().filter(message -> !filteredIds.contains(id(message))).toList();
  }

  @Override
  public Set<QueueKey> overtaking(List<MessageView> admitted) {
    return admitted.stream()
        .filter(message -> overtakingIds.contains(id(message)))
        .flatMap(message -> MessageViews.queue(message).stream())
        .collect(Collectors.toSet());
  }
}
