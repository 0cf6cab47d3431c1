package dev.lanekeeper.core.receive;

import static dev.lanekeeper.core.receive.ReceiveSettings.LONG_POLL;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.trace.DeliveryTrace;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Decides what becomes of the messages that a worker does not finish, within their {@link
 * DeliveryBudget}. No other class returns messages to the broker or chooses their delay.
 * Thread-safe.
 */
final class Returns {
  static final String HANDED_BACK = "handed_back";

  /** The delays of the first returns, which let another worker continue at once. */
  private static final List<Duration> FIRST_DELAYS =
      List.of(Duration.ofMillis(10), Duration.ofMillis(100));

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final int MAX_DOUBLINGS = 4;

  /** A delay after which only workers that still start receive calls can get a message. */
  private static final Duration AFTER_OPEN_CALLS = LONG_POLL.plus(RETRY_INTERVAL);

  /** A refused message exceeds the memory budget while it is stored, so only one is at a time. */
  private final Semaphore excessBody = new Semaphore(1, true);

  private final BrokerCalls calls;
  private final Acknowledger acknowledger;
  private final IntSupplier maxDeliveries;
  private final ReceiveSwitch receiving;
  private final LaneScheduler lanes;
  private final Gate gate;
  private final ReceiveEvents events;
  private final LongSupplier nanoTime;
  private int keptShipments;
  private long hiddenUntil;

  /**
   * Creates the returns of one client.
   *
   * @param maxDeliveries the consumer group's limit, as the proxy reports it
   */
  Returns(
      BrokerCalls calls,
      Acknowledger acknowledger,
      IntSupplier maxDeliveries,
      ReceiveSwitch receiving,
      LaneScheduler lanes,
      Gate gate,
      ReceiveEvents events,
      LongSupplier nanoTime) {
    this.calls = calls;
    this.acknowledger = acknowledger;
    this.maxDeliveries = maxDeliveries;
    this.receiving = receiving;
    this.lanes = lanes;
    this.gate = gate;
    this.events = events;
    this.nanoTime = nanoTime;
    this.hiddenUntil = nanoTime.getAsLong();
  }

  /**
   * Returns a shipment to the broker. Near its limit, the shipment is stored and acknowledged
   * instead. If that fails and no delivery is left to spare, this method keeps the shipment, and
   * waits.
   *
   * <p>The shipment is empty afterwards, unless it was kept and can enter its lanes now.
   */
  void handBack(QueueShipment shipment, ReturnReason reason) throws InterruptedException {
    if (isNearLimit(shipment)) {
      store(shipment);
    }
    if (mustKeep(shipment) && keep(shipment, reason)) {
      return;
    }
    if (!shipment.isEmpty()) {
      Duration delay = delay(shipment, reason);
      List<CompletableFuture<?>> returned = new ArrayList<>();
      for (Delivery message : shipment.release(shipment.remove(shipment.size()))) {
        returned.add(send(message, delay));
      }
      calls.awaitAll(returned);
    }
  }

  /**
   * Returns a shipment whose own thread waits for the database, unless no delivery is left to
   * spare. If all workers have the outage, none is receiving when the shipment is due. Does not
   * block.
   */
  void giveUp(QueueShipment shipment) {
    List<Delivery> leased = shipment.leased();
    if (leased.stream().noneMatch(message -> budget().isSpent(message.number()))) {
      for (Delivery message : leased) {
        var _ = send(message, AFTER_OPEN_CALLS);
      }
    }
  }

  boolean isNearLimit(QueueShipment shipment) {
    return budget().isNearLimit(shipment.deliveries());
  }

  private DeliveryBudget budget() {
    return DeliveryBudget.of(maxDeliveries.getAsInt());
  }

  private boolean mustKeep(QueueShipment shipment) {
    return !shipment.isEmpty()
        && budget().isSpent(shipment.deliveries())
        && shipment.hasLeases()
        && canKeep();
  }

  private boolean canKeep() {
    return !receiving.isStopped() && !gate.state().allowsRewind();
  }

  /** Defers and acknowledges as many leading messages as the database takes. */
  private void store(QueueShipment shipment) throws InterruptedException {
    while (!shipment.isEmpty() && shipment.isNext() && shipment.hasLeases()) {
      int stored = storeNext(shipment);
      if (stored == 0) {
        return;
      }
      acknowledger.acknowledge(shipment.release(shipment.remove(stored)));
    }
  }

  private int storeNext(QueueShipment shipment) throws InterruptedException {
    boolean isRefused = shipment.accepted().isEmpty();
    if (isRefused) {
      excessBody.acquire();
    }
    try {
      List<RawMessage> next = shipment.nextToStore();
      return lanes.deferForAnyWorker(next, /* exceedsLimits= */ !canKeep()) ? next.size() : 0;
    } finally {
      if (isRefused) {
        excessBody.release();
      }
    }
  }

  /**
   * Returns true when the shipment can be processed, and false when it is stored or cannot stay.
   */
  private boolean keep(QueueShipment shipment, ReturnReason reason) throws InterruptedException {
    countKept(1);
    try {
      events.keeping(shipment.messages().findFirst().orElseThrow().raw(), reason);
      for (boolean stays = true; stays && !shipment.isEmpty(); store(shipment)) {
        receiving.sleep(RETRY_INTERVAL);
        if (shipment.hasLeases()) {
          shipment.retryAdmission(calls);
        }
        stays = mustKeep(shipment);
        if (stays && shipment.obstacle(lanes.isHalted()).isEmpty()) {
          return true;
        }
      }
      return false;
    } finally {
      countKept(-1);
    }
  }

  private synchronized void countKept(int change) {
    keptShipments += change;
    gate.set(Hindrance.KEEPING, keptShipments > 0);
  }

  /**
   * Each open call of this worker can get the shipment again, so later delays outlast those calls.
   */
  private Duration delay(QueueShipment shipment, ReturnReason reason) {
    int earlierReturns = Math.max(0, shipment.deliveries() - 1);
    if (reason == ReturnReason.OVERTAKING) {
      return RETRY_INTERVAL.multipliedBy(1L << Math.min(earlierReturns, MAX_DOUBLINGS));
    }
    if (isNearLimit(shipment)) {
      return AFTER_OPEN_CALLS;
    }
    if (earlierReturns < FIRST_DELAYS.size()) {
      return FIRST_DELAYS.get(earlierReturns);
    }
    return receiving.isRunning() ? RETRY_INTERVAL : LONG_POLL;
  }

  /** Returns a message once, unless its lease is lost. No handler starts on it afterwards. */
  private CompletableFuture<?> send(Delivery message, Duration delay) {
    boolean hadLease = message.hasLease();
    if (!message.lease().end()) {
      return CompletableFuture.completedFuture(true);
    }
    Span span = message.trace().startSettleSpan();
    if (!hadLease) {
      DeliveryTrace.endSettleSpan(span, Acknowledgement.LATE.label());
      events.leaseLost();
      return CompletableFuture.completedFuture(true);
    }
    events.handedBack();
    events.idleTimer().queueMayBeLocked(delay);
    hideFor(delay);
    long limit = calls.limit().toMillis();
    return message
        .lease()
        .release()
        .thenApply(_ -> true)
        .completeOnTimeout(false, limit / 2, TimeUnit.MILLISECONDS)
        .thenCompose(_ -> calls.handBack(message.view(), delay))
        .orTimeout(limit, TimeUnit.MILLISECONDS)
        .whenComplete((_, failure) -> {
          events.idleTimer().handBackEnded(failure == null);
          DeliveryTrace.endSettleSpan(
              span, failure == null ? HANDED_BACK : Acknowledgement.REFUSED.label());
        });
  }

  private synchronized void hideFor(Duration delay) {
    long now = nanoTime.getAsLong();
    hiddenUntil = now + Math.max(hiddenUntil - now, delay.toNanos());
  }

  /** Returns whether the broker still hides a returned message. */
  synchronized boolean awaitsRedelivery() {
    return hiddenUntil - nanoTime.getAsLong() > 0;
  }
}
