package dev.lanekeeper.core.receive;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.Submission;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.trace.MessageTraces;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * Submits received messages to the lanes, and then acknowledges them or passes them to {@link
 * Returns}, in both simple and push mode. A queue with unfinished messages gets its own thread, so
 * it blocks nothing else. The broker delivers one shipment of a queue at a time, which bounds the
 * threads. The {@link ReceiveBudget} bounds the memory. Thread-safe.
 *
 * <p>Messages finish in any order, but are acknowledged in the order of receipt. Otherwise, if the
 * broker had lost its lock on the queue, acknowledging a later message would move the offset past
 * an unfinished one.
 */
final class Dispatcher {

  /**
   * How often finished messages are acknowledged while the rest of their shipment is unfinished.
   */
  private static final Duration ACKNOWLEDGE_INTERVAL = Duration.ofMillis(250);

  /**
   * How long the finished queues of a shipment wait for the others, to share their acknowledgement.
   */
  private static final Duration QUICK_TIME = Duration.ofMillis(15);

  /** How long an unfinished shipment delays the next receive call while handlers are idle. */
  private static final Duration MAX_SHIPMENT_WAIT = Duration.ofMillis(250);

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("dispatcher").factory());
  private final AtomicInteger running = new AtomicInteger();
  private final Set<QueueShipment> openShipments = ConcurrentHashMap.newKeySet();
  private final AtomicInteger shipmentsNearLimit = new AtomicInteger();
  private final Returns returns;
  private final BrokerCalls calls;
  private final ReceiveBudget budget;
  private final Acknowledger acknowledger;
  private final RoundTrips acknowledgements;
  private final Function<MessageView, Lease> leases;
  private final LaneScheduler lanes;
  private final MessageTraces traces;
  private final LongSupplier nanoTime;
  private final Consumer<Throwable> onFatal;
  private volatile boolean interruptedShipment;

  /**
   * Creates a dispatcher.
   *
   * @param leases starts to extend the lease (invisible time) of a message
   */
  Dispatcher(
      BrokerCalls calls,
      ReceiveBudget budget,
      Function<MessageView, Lease> leases,
      Acknowledger acknowledger,
      Returns returns,
      LaneScheduler lanes,
      MessageTraces traces,
      LongSupplier nanoTime,
      Consumer<Throwable> onFatal) {
    this.calls = calls;
    this.budget = budget;
    this.leases = leases;
    this.lanes = lanes;
    this.traces = traces;
    this.nanoTime = nanoTime;
    this.onFatal = onFatal;
    this.acknowledger = acknowledger;
    this.acknowledgements = new RoundTrips(nanoTime);
    this.returns = returns;
  }

  /**
   * Submits the result of a receive call to the lanes, and waits until the next receive call should
   * start. The wait normally lasts until the messages are acknowledged, which unlocks their queue.
   * This is faster than receiving earlier: a receive call that finds the queue locked sleeps at the
   * broker, and may keep sleeping for up to 100 ms after the queue is unlocked. After {@link
   * #MAX_SHIPMENT_WAIT}, the wait also ends if a handler is idle. While all handlers are busy, the
   * backlog stays in the broker.
   *
   * @param requestedAt the start of the receive call, for traces
   * @return whether all messages are acknowledged or returned
   */
  boolean dispatch(List<MessageView> received, Instant requestedAt) throws InterruptedException {
    CompletableFuture<Void> completed;
    running.incrementAndGet(); // Finding the groups of large messages can take seconds.
    try {
      completed = submit(byQueue(received, requestedAt));
    } finally {
      finished();
    }
    while (true) {
      try {
        completed.get(MAX_SHIPMENT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        return true;
      } catch (TimeoutException slow) {
        if (lanes.idleHandlers() > 0) {
          return false;
        }
      } catch (ExecutionException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  /** Divides the messages that the filter admits by queue, and starts their leases. */
  private List<QueueShipment> byQueue(List<MessageView> received, Instant requestedAt)
      throws InterruptedException {
    List<MessageView> admitted = calls.admit(received);
    if (admitted.size() < received.size()) {
      budget.release(received.stream().filter(view -> !admitted.contains(view)).toList());
    }
    Map<Optional<QueueKey>, List<Delivery>> queues = new LinkedHashMap<>();
    for (MessageView view : admitted) {
      RawMessage raw = MessageViews.raw(view);
      queues
          .computeIfAbsent(MessageViews.queue(view), _ -> new ArrayList<>())
          .add(new Delivery(view, raw, leases.apply(view), traces.received(raw, requestedAt)));
    }
    Map<Optional<QueueKey>, QueueShipment> shipments = new LinkedHashMap<>();
    queues.forEach((queue, messages) -> shipments.put(queue, new QueueShipment(messages, budget)));
    openShipments.addAll(shipments.values()); // First, because the next step can block.
    for (QueueKey queue : calls.overtaking(admitted)) {
      requireNonNull(shipments.get(Optional.of(queue))).markOvertaking();
    }
    return List.copyOf(shipments.values());
  }

  /** Calls {@link #dispatch} in another thread. */
  CompletableFuture<Void> dispatchAsync(List<MessageView> received) {
    return start(() -> dispatch(received, traces.now()));
  }

  /**
   * Returns messages to the broker if they arrived after their receive call was abandoned. Does not
   * block.
   */
  // The future from start() is ignored, because a task that fails stops the worker.
  @SuppressWarnings("FutureReturnValueIgnored")
  void handBackLate(List<MessageView> received) {
    start(() -> {
      for (QueueShipment shipment : byQueue(received, traces.now())) {
        finishAsync(shipment, () -> returns.handBack(shipment, ReturnReason.UNPROCESSED));
      }
    });
  }

  /**
   * Submits the messages of each queue. The queues that finish quickly are acknowledged in one
   * request, and each of the others gets its own thread.
   */
  private CompletableFuture<Void> submit(List<QueueShipment> shipments) {
    List<CompletableFuture<Void>> tasks = new ArrayList<>();
    List<QueueShipment> ready = new ArrayList<>();
    for (QueueShipment shipment : shipments) {
      shipment
          .obstacle(lanes.isHalted())
          .ifPresentOrElse(
              reason -> tasks.add(finishAsync(shipment, () -> returns.handBack(shipment, reason))),
              () -> ready.add(shipment));
    }
    List<Submission> submissions = lanes.submitAll(ready.stream().map(this::envelopes).toList());
    if (submissions.size() > 1) {
      awaitQuickMessages(submissions);
    }
    List<Delivery> finished = new ArrayList<>();
    for (int i = 0; i < ready.size(); i++) {
      QueueShipment shipment = ready.get(i);
      Submission submission = submissions.get(i);
      if (submission.durableCount() == shipment.size()) {
        finished.addAll(shipment.release(shipment.remove(shipment.size())));
        openShipments.remove(shipment);
      } else {
        tasks.add(finishAsync(shipment, () -> acknowledgeOrHandBack(shipment, submission)));
      }
    }
    if (!finished.isEmpty()) {
      tasks.add(start(() -> acknowledge(finished)));
    }
    return CompletableFuture.allOf(tasks.toArray(CompletableFuture<?>[]::new));
  }

  private static void awaitQuickMessages(List<Submission> submissions) {
    try {
      Submission.awaitQuickMessages(submissions, QUICK_TIME);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt(); // The submitted messages must still be acknowledged.
    }
  }

  private List<Envelope> envelopes(QueueShipment shipment) {
    return shipment.accepted().stream()
        .map(it -> lanes.envelope(it.raw(), it::hasLease).traced(it.trace()))
        .toList();
  }

  /**
   * Acknowledges or returns a shipment in its own thread. A kept shipment enters its lanes again.
   */
  private CompletableFuture<Void> finishAsync(QueueShipment shipment, Task firstStep) {
    int nearLimit = returns.isNearLimit(shipment) ? 1 : 0;
    shipmentsNearLimit.addAndGet(nearLimit);
    return start(() -> {
      try {
        firstStep.run();
        while (!shipment.isEmpty()) {
          acknowledgeOrHandBack(shipment, lanes.submit(envelopes(shipment)));
        }
      } catch (InterruptedException stopped) {
        if (!shipment.isEmpty()) {
          interruptedShipment = true;
          returns.handBack(shipment, ReturnReason.UNPROCESSED);
        }
      } finally {
        shipmentsNearLimit.addAndGet(-nearLimit);
        openShipments.remove(shipment);
      }
    });
  }

  private void acknowledgeOrHandBack(QueueShipment shipment, Submission submission)
      throws InterruptedException {
    List<Delivery> acknowledged = new ArrayList<>();
    for (boolean ended = false; !ended; ) {
      ended = submission.awaitOrDefer(ACKNOWLEDGE_INTERVAL);
      List<Delivery> durable = shipment.remove(submission.durableCount() - acknowledged.size());
      acknowledged.addAll(durable);
      if (ended) {
        shipment.release(acknowledged);
      }
      acknowledge(durable);
    }
    if (!shipment.isEmpty()) {
      returns.handBack(
          shipment, shipment.obstacle(lanes.isHalted()).orElse(ReturnReason.UNPROCESSED));
    }
  }

  private void acknowledge(List<Delivery> deliveries) throws InterruptedException {
    if (!deliveries.isEmpty()) {
      long start = acknowledgements.begin();
      try {
        acknowledger.acknowledge(deliveries);
      } finally {
        acknowledgements.end(start);
      }
    }
  }

  /** Returns how much longer acknowledgements take at present than on a free link. */
  Duration acknowledgementDelay() {
    return acknowledgements.delay();
  }

  /** See {@link Receiver#giveUpLeases}. */
  void giveUpLeases() {
    openShipments.forEach(returns::giveUp);
  }

  /** Returns how many messages the handlers need from the next receive calls. */
  int demand() {
    return lanes.demand();
  }

  /** Returns the time for traces. */
  Instant now() {
    return traces.now();
  }

  boolean hasMessagesNearLimit() {
    return shipmentsNearLimit.get() > 0;
  }

  boolean awaitsRedelivery() {
    return returns.awaitsRedelivery();
  }

  private interface Task {
    void run() throws InterruptedException;
  }

  private CompletableFuture<Void> start(Task task) {
    running.incrementAndGet();
    try {
      return CompletableFuture.runAsync(() -> run(task), threads);
    } catch (RejectedExecutionException closed) {
      finished(); // The dispatcher is closed. The messages are redelivered when their leases end.
      return CompletableFuture.completedFuture(null);
    }
  }

  private void run(Task task) {
    try {
      task.run();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (Throwable failure) {
      // Stop the worker, because messages that are neither acknowledged nor returned to the broker
      // would block their queues.
      onFatal.accept(failure);
    } finally {
      finished();
    }
  }

  private synchronized void finished() {
    running.decrementAndGet();
    notifyAll();
  }

  /** Returns whether all messages are acknowledged or returned. */
  boolean isIdle() {
    return running.get() == 0;
  }

  /** Waits until the dispatcher is idle. Returns false after the time limit or an interrupt. */
  synchronized boolean awaitIdle(Duration limit) {
    long deadline = nanoTime.getAsLong() + limit.toNanos();
    try {
      for (long left = limit.toNanos();
          !isIdle() && left > 0;
          left = deadline - nanoTime.getAsLong()) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    return isIdle();
  }

  /**
   * Returns all unfinished messages to the broker, although their handlers may be running, and ends
   * the threads.
   *
   * @return false if there were such messages
   */
  boolean close(Duration limit) {
    threads.shutdownNow();
    return awaitIdle(limit) && !interruptedShipment;
  }
}
