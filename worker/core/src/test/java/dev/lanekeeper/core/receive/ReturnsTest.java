package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.LaneSettings;
import dev.lanekeeper.core.process.DeferredBacklog;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.trace.DeliveryTrace;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.TestParts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a message that the worker does not finish. */
class ReturnsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration LEASE = ScriptedReceiver.LEASE;
  private static final String ACKNOWLEDGED = "acknowledge handle-0";

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @AutoClose("shutdownNow")
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());

  @AutoClose("shutdownNow")
  private final ManualTimer timer = new ManualTimer();

  @AutoClose("shutdownNow")
  private final HurriedTimer retryTimer = new HurriedTimer();

  private final ScriptedConsumer consumer = new ScriptedConsumer();
  private final BrokerCalls calls = BrokerCalls.of(consumer, (shipment, _) -> shipment, TIMEOUT);
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final Gate gate = new Gate();
  private final ReceiveSwitch receiving =
      new ReceiveSwitch(new ClientWatchdog(timer::nanoTime), retryTimer);
  private final LaneScheduler lanes =
      new LaneScheduler(
          ProcessingFixture.CONSUMER_GROUP,
          new LaneSettings(1, Optional.empty(), /* maxDeferred= */ 1, OptionalDouble.empty()),
          fixture.processing(),
          TestParts.withoutCrashes(timer::nanoTime),
          threads,
          timer,
          timer::nanoTime,
          _ -> {});
  private final ReceiveEvents events =
      ScriptedReceiver.events(Listeners.of(TestEvents.broker(registry, timer::nanoTime)));
  private int limit = DeliveryBudget.STOCK_LIMIT;
  private final Returns returns =
      new Returns(
          calls,
          new Acknowledger(calls, _ -> {}, events),
          () -> limit,
          receiving,
          lanes,
          gate,
          events,
          timer::nanoTime);

  @BeforeEach
  void halt() {
    fixture.processing().deferrals().refresh();
    lanes.pause();
  }

  @ParameterizedTest
  @CsvSource({"1, true, PT0.01S", "2, true, PT0.1S", "3, true, PT5S", "3, false, PT1S"})
  void laterDelaysOutlastTheCallsOfAPausedReceiver(int delivery, boolean isPaused, Duration delay)
      throws InterruptedException {
    if (isPaused) {
      receiving.pause();
    }

    returns.handBack(shipment(delivery), ReturnReason.UNPROCESSED);

    assertThat(returns.awaitsRedelivery()).isTrue();
    timer.advance(LEASE);
    assertThat(returns.awaitsRedelivery()).isFalse();
    assertThat(consumer.calls()).containsExactly("change handle-0 " + delay);
    assertThat(count("lanekeeper.handed.back")).isOne();
  }

  @ParameterizedTest
  @CsvSource({"17, 5", "10001, 5", "0, 5", "11, 2", "6, 1"})
  void messageNearItsLimitIsStoredForAnyWorker(int groupLimit, int delivery)
      throws InterruptedException {
    limit = groupLimit;

    returns.handBack(shipment(delivery), ReturnReason.UNPROCESSED);

    assertThat(consumer.calls()).containsExactly(ACKNOWLEDGED);
    DeferredBacklog stored = fixture.processing().deferrals().refresh();
    assertThat(stored.messages()).isOne();
    assertThat(stored.claims()).isEmpty();
  }

  @Test
  void messageThatCannotBeStoredIsOfferedToOtherWorkers() throws InterruptedException {
    fillGroup();

    returns.handBack(shipment(6), ReturnReason.UNPROCESSED);

    assertThat(consumer.calls()).containsExactly("change handle-0 PT6S");
  }

  @Test
  void overtakingMessageIsNeverStored() throws InterruptedException {
    returns.handBack(overtaking(5), ReturnReason.OVERTAKING);

    assertThat(consumer.calls()).containsExactly("change handle-0 PT16S");
  }

  @Test
  void keptShipmentStopsReceivingUntilItCanBeProcessed() {
    QueueShipment shipment = overtaking(7);
    Future<?> keeping = keep(shipment);
    assertThat(gate.state().receives()).isFalse();

    lanes.resume();

    assertThat(keeping).succeedsWithin(TIMEOUT);
    assertThat(gate.state().receives()).isTrue();
    assertThat(shipment.obstacle(false)).isEmpty();
    assertThat(consumer.calls()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"room", "pause", "stop"})
  void keptShipmentIsStoredWhenThereIsRoomOrItCannotStay(String event) {
    Future<?> keeping = keep(shipment(7));

    switch (event) {
      case "room" -> execute("delete from deferred_message");
      case "pause" -> gate.set(Hindrance.PAUSED, true);
      default -> receiving.stop();
    }

    assertThat(keeping).succeedsWithin(TIMEOUT);
    assertThat(consumer.calls()).containsExactly(ACKNOWLEDGED);
    assertThat(fixture.query("select delivery_attempt from deferred_message")).contains("7");
  }

  @Test
  void keptShipmentDoesNotOutliveARewind() {
    Future<?> keeping = keep(shipment(7));
    execute("alter table deferred_message rename to hidden");

    gate.set(Hindrance.LOST_COMMITS, true);

    assertThat(keeping).succeedsWithin(TIMEOUT);
    assertThat(consumer.calls()).containsExactly("change handle-0 PT6S");
  }

  @Test
  void keptShipmentIsGivenUpWithItsLease() {
    QueueShipment shipment = shipment(7);
    Future<?> keeping = keep(shipment);

    timer.advanceWithoutRunningTasks(LEASE);
    lanes.resume();

    assertThat(keeping).succeedsWithin(TIMEOUT);
    assertThat(shipment.isEmpty()).isTrue();
    assertThat(consumer.calls()).isEmpty();
    assertThat(count("lanekeeper.handed.back")).isZero();
    assertThat(count("lanekeeper.leases.lost")).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 6})
  void shipmentThatIsGivenUpReturnsOnceAndAfterAllOpenCalls(int delivery)
      throws InterruptedException {
    QueueShipment shipment = shipment(delivery);

    returns.giveUp(shipment);
    returns.giveUp(shipment);
    timer.advance(LEASE);
    returns.handBack(shipment, ReturnReason.UNPROCESSED);

    assertThat(consumer.calls()).containsExactly("change handle-0 PT6S");
    assertThat(count("lanekeeper.handed.back")).isOne();
    assertThat(count("lanekeeper.leases.lost")).isZero();
  }

  @Test
  void shipmentWithoutASpareDeliveryIsNotGivenUp() {
    QueueShipment shipment = shipment(7);

    returns.giveUp(shipment);

    assertThat(shipment.hasLeases()).isTrue();
    assertThat(consumer.calls()).isEmpty();
  }

  /** With {@code --until-idle}, the worker would otherwise end and leave the message behind. */
  @Test
  void workerIsNotIdleWhileAReturnedMessageIsHidden() throws InterruptedException {
    events.received(1);
    returns.handBack(overtaking(5), ReturnReason.OVERTAKING);

    events.receiveStarted();

    assertThat(events.idleTimer().isIdleFor(Duration.ofNanos(-1))).isFalse();
  }

  private Future<?> keep(QueueShipment shipment) {
    fillGroup();
    Future<?> keeping =
        threads.submit(() -> {
          returns.handBack(shipment, ReturnReason.UNPROCESSED);
          return true;
        });
    await().atMost(TIMEOUT).until(() -> gate.has(Hindrance.KEEPING));
    return keeping;
  }

  private void fillGroup() {
    DeferredRows.add(fixture, Messages.sequenced("A", 1));
  }

  private QueueShipment overtaking(int delivery) {
    QueueShipment shipment = shipment(delivery);
    shipment.markOvertaking();
    return shipment;
  }

  private QueueShipment shipment(int delivery) {
    MessageView view = TestViews.view(Messages.redelivered(Messages.sequenced("A", 2), delivery));
    Lease lease =
        new Lease(calls::changeInvisibleTime, view, LEASE, timer::nanoTime, timer, _ -> {});
    return new QueueShipment(
        List.of(new Delivery(view, MessageViews.raw(view), lease, DeliveryTrace.NONE)),
        ReceiveBudget.unlimited());
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private double count(String name) {
    return registry.get(name).counter().count();
  }
}
