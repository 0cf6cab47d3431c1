package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.ClientCalls;
import dev.lanekeeper.common.broker.DeliveryCalls;
import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.core.receive.order.QueueOrder;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the broker made each delivery in ordered (FIFO) mode. An unordered delivery is stored
 * in the database and acknowledged. It is never returned to the broker, which would move it to a
 * retry topic that ordered receive calls do not read. An ordered delivery that would overtake
 * stored messages must wait. Thread-safe.
 */
public final class OrderFilter implements DeliveryFilter {
  private static final Logger log = LoggerFactory.getLogger(OrderFilter.class);

  private static final int MAX_ACKNOWLEDGE_ATTEMPTS = 3;
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  private final QueueOrder order;
  private final BooleanSupplier isHalted;
  private final Duration invisibleTime;
  private final ScheduledExecutorService timer;
  private final LongSupplier nanoTime;
  private final ReceiveEvents events;
  private final AtomicBoolean unknownFormatLogged = new AtomicBoolean();
  private volatile boolean hadOrderedDelivery;

  /**
   * Creates the filter.
   *
   * @param isHalted whether the worker is paused or stopping
   * @param invisibleTime the duration of a lease, during which the broker does not redeliver a
   *     message
   * @param timer extends leases while a shipment cannot be stored
   */
  public OrderFilter(
      QueueOrder order,
      BooleanSupplier isHalted,
      Duration invisibleTime,
      ScheduledExecutorService timer,
      LongSupplier nanoTime,
      ReceiveEvents events) {
    this.order = order;
    this.isHalted = isHalted;
    this.invisibleTime = invisibleTime;
    this.timer = timer;
    this.nanoTime = nanoTime;
    this.events = events;
  }

  @Override
  public List<MessageView> admit(List<MessageView> shipment, DeliveryCalls calls)
      throws InterruptedException {
    if (shipment.isEmpty()) {
      return shipment;
    }
    List<ReceiptHandle> handles = handles(shipment);
    if (handles.size() < shipment.size()) {
      if (!unknownFormatLogged.getAndSet(true)) {
        log.warn(
            "this server's receipt handles have an unknown format, so unordered deliveries are not detected");
      }
      return shipment;
    }
    if (!handles.stream().allMatch(ReceiptHandle::ordered)) {
      store(shipment, handles, calls);
      order.awaitCapacity(isHalted);
      return List.of();
    }
    hadOrderedDelivery = true;
    return shipment;
  }

  @Override
  public Set<QueueKey> overtaking(List<MessageView> admitted) {
    return order.admit(handles(admitted));
  }

  private static List<ReceiptHandle> handles(List<MessageView> shipment) {
    return shipment.stream().flatMap(view -> ReceiptHandle.of(view).stream()).toList();
  }

  @Override
  public void acknowledging(MessageView message) {
    ReceiptHandle.of(message).filter(ReceiptHandle::ordered).ifPresent(order::settled);
  }

  private void store(List<MessageView> shipment, List<ReceiptHandle> handles, DeliveryCalls calls)
      throws InterruptedException {
    List<Entry> entries =
        IntStream.range(0, shipment.size())
            .mapToObj(i -> Entry.of(handles.get(i), MessageViews.raw(shipment.get(i))))
            .toList();
    List<Lease> leases = shipment.stream().map(message -> lease(message, calls)).toList();
    try {
      order.store(entries);
    } finally {
      awaitAll(leases.stream().map(Lease::release).toList());
    }
    acknowledge(shipment, calls);
    if (hadOrderedDelivery) {
      // This unordered shipment may have moved the consumer offset past an ordered shipment in
      // flight. The broker then ignores the ordered shipment's acknowledgements, so the queue can
      // stay locked until that shipment's lease ends.
      events.idleTimer().queueMayBeLocked(invisibleTime);
    }
  }

  private Lease lease(MessageView message, DeliveryCalls calls) {
    return new Lease(
        calls::changeInvisibleTime, message, invisibleTime, nanoTime, timer, events::extended);
  }

  private void acknowledge(List<MessageView> shipment, DeliveryCalls calls)
      throws InterruptedException {
    boolean accepted = false;
    for (int attempt = 0; attempt < MAX_ACKNOWLEDGE_ATTEMPTS && !accepted; attempt++) {
      accepted = awaitAll(shipment.stream().map(calls::acknowledgeAsync).toList());
    }
    Acknowledgement result = accepted ? Acknowledgement.ACCEPTED : Acknowledgement.REFUSED;
    shipment.forEach(_ -> events.acknowledged(result));
  }

  private static boolean awaitAll(List<? extends CompletableFuture<?>> calls)
      throws InterruptedException {
    try {
      ClientCalls.await(
          CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)), CALL_TIMEOUT);
      return true;
    } catch (ClientException | RuntimeException failure) {
      log.debug("a call to the broker failed", failure);
      return false;
    }
  }
}
