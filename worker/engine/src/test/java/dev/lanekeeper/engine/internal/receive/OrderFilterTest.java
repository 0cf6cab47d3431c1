package dev.lanekeeper.engine.internal.receive;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.broker.DeliveryCalls;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.process.OnExhausted;
import dev.lanekeeper.engine.internal.receive.order.QueueOrder;
import dev.lanekeeper.engine.internal.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.store.queue.UnorderedMessages.Entry;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An ordered delivery arrives while its predecessor is still stored in the database. */
class OrderFilterTest {
  private static final Duration LEASE = Duration.ofSeconds(30);

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @AutoClose("shutdownNow")
  private final SkippingTimer timer = new SkippingTimer();

  private final QueueOrder order =
      new QueueOrder(
          fixture.database(),
          CONSUMER_GROUP,
          "test",
          TestEvents.broker(new SimpleMeterRegistry(), timer::nanoTime));
  private final Broker broker = new Broker();
  private boolean halted;

  @BeforeEach
  void storePredecessor() throws InterruptedException {
    ReceiptHandle unordered = new ReceiptHandle("broker-a", 0, 8, false, false);
    order.store(List.of(Entry.of(unordered, Messages.unsequenced("A", "8"))));
  }

  @Test
  void earlyDeliveryWaitsAtTheBroker() throws InterruptedException {
    assertThat(admit(5)).isEmpty();

    assertThat(broker.returnedFor).containsExactly(Duration.ofSeconds(5));
  }

  @Test
  void lateDeliveryIsKeptUntilItsTurn() throws InterruptedException {
    timer.after(Duration.ofSeconds(20), this::applyPredecessor);

    assertThat(admit(6)).hasSize(1);
    assertThat(timer.elapsed).isEqualTo(Duration.ofSeconds(20));
    assertThat(broker.returnedFor).isEmpty();
  }

  @Test
  void keptDeliveryReturnsWhenTheWorkerHalts() throws InterruptedException {
    timer.after(Duration.ofSeconds(3), () -> halted = true);

    assertThat(admit(6)).isEmpty();
    assertThat(timer.elapsed).isEqualTo(Duration.ofSeconds(3));
    assertThat(broker.returnedFor).hasSize(1);
  }

  @Test
  void keptDeliveryIsNotAdmittedAfterItsLeaseHasExpired() throws InterruptedException {
    timer.after(LEASE, this::applyPredecessor);

    assertThat(admit(6)).isEmpty();
    assertThat(timer.elapsed).isEqualTo(LEASE);
  }

  private List<MessageView> admit(int deliveryAttempt) throws InterruptedException {
    MessageViewImpl message =
        TestViews.view(Messages.redelivered(Messages.unsequenced("A", "9"), deliveryAttempt));
    message.setReceiptHandle("9 0 30000 999 0 broker-a 0 9");
    ReceiveEvents events = ScriptedReceiver.events(Listeners.of(new ReceiveListener() {}));
    return new OrderFilter(order, () -> halted, LEASE, timer, timer::nanoTime, events)
        .admit(List.of(message), broker);
  }

  private void applyPredecessor() {
    fixture
        .database()
        .jdbi()
        .useTransaction(
            handle -> {
              handle.execute("delete from unordered_message");
              handle.execute("update queue_position set next_offset = 9");
            });
  }

  /**
   * Advances its clock instead of waiting. Periodic tasks use real time, so no lease is extended.
   */
  private static final class SkippingTimer extends ScheduledThreadPoolExecutor {
    private Duration elapsed = Duration.ZERO;
    private Duration due = Duration.ZERO;
    private Runnable action = () -> {};

    SkippingTimer() {
      super(1);
    }

    void after(Duration time, Runnable action) {
      this.due = time;
      this.action = action;
    }

    long nanoTime() {
      return elapsed.toNanos();
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
      elapsed = elapsed.plusNanos(unit.toNanos(delay));
      if (elapsed.equals(due)) {
        action.run();
      }
      return super.schedule(task, 0, unit);
    }
  }

  private static final class Broker implements DeliveryCalls {
    private final List<Duration> returnedFor = new ArrayList<>();

    @Override
    public CompletableFuture<Void> acknowledgeAsync(MessageView message) {
      throw new AssertionError("the filter acknowledged a message that it has not stored");
    }

    @Override
    public CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration time) {
      return CompletableFuture.allOf();
    }

    @Override
    public CompletableFuture<Void> handBack(MessageView message, Duration delay) {
      returnedFor.add(delay);
      return CompletableFuture.allOf();
    }
  }
}
