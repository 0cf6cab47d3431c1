package dev.lanekeeper.engine.internal.receive;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.engine.internal.lane.Submission;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.store.queue.QueueKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * Submits received messages to the lanes, and then acknowledges them or returns them to the broker,
 * in both simple and push mode. A queue with unfinished messages gets its own thread, so it blocks
 * nothing else. The broker delivers one batch of a queue at a time, which bounds the threads. The
 * {@link ReceiveBudget} bounds the memory. Thread-safe.
 *
 * <p>Messages finish in any order, but are acknowledged in the order of receipt. Otherwise, if the
 * broker had lost its lock on the queue, acknowledging a later message would move the offset past
 * an unfinished one.
 */
final class Dispatcher {

  /** How often finished messages are acknowledged while the rest of their batch is unfinished. */
  private static final Duration ACKNOWLEDGE_INTERVAL = Duration.ofMillis(250);

  /**
   * How long the finished queues of a batch wait for the others, to share their acknowledgement.
   */
  private static final Duration QUICK_TIME = Duration.ofMillis(15);

  /** How long an unfinished batch delays the next receive call while handlers are idle. */
  private static final Duration MAX_BATCH_WAIT = Duration.ofMillis(250);

  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          task -> {
            Thread thread = new Thread(task, "dispatcher");
            thread.setDaemon(true);
            return thread;
          });
  private final AtomicInteger running = new AtomicInteger();
  private final DeliveryBudget deliveryBudget;
  private final Duration longPoll;
  private final BrokerCalls calls;
  private final ReceiveBudget budget;
  private final Acknowledger acknowledger;
  private final Function<MessageView, Optional<Lease>> leases;
  private final Receiver.Parts parts;
  private volatile boolean interruptedBatch;

  /**
   * Creates a dispatcher.
   *
   * @param leases starts to extend the lease (invisible time) of a message, unless the proxy does
   *     that
   */
  Dispatcher(
      BrokerCalls calls,
      ReceiveBudget budget,
      Function<MessageView, Optional<Lease>> leases,
      DeliveryBudget deliveryBudget,
      Duration longPoll,
      Receiver.Parts parts) {
    this.deliveryBudget = deliveryBudget;
    this.longPoll = longPoll;
    this.calls = calls;
    this.budget = budget;
    this.leases = leases;
    this.parts = parts;
    this.acknowledger =
        new Acknowledger(
            calls,
            time -> TimeUnit.NANOSECONDS.sleep(time.toNanos()),
            parts.lanes()::isHalted,
            parts.events());
  }

  /**
   * Submits the result of a receive call to the lanes, and waits until the next receive call should
   * start. The wait normally lasts until the messages are acknowledged, which unlocks their queue.
   * This is faster than receiving earlier: a receive call that finds the queue locked sleeps at the
   * broker, and may keep sleeping for up to 100 ms after the queue is unlocked. After {@link
   * #MAX_BATCH_WAIT}, the wait also ends if a handler is idle. While all handlers are busy, the
   * backlog stays in the broker.
   *
   * @param requestedAt the start of the receive call, for traces
   * @return whether all messages are acknowledged or returned
   */
  boolean dispatch(List<MessageView> received, Instant requestedAt) throws InterruptedException {
    CompletableFuture<Void> completed = CompletableFuture.completedFuture(null);
    Runnable onCompleted = deliveryBudget.received(received);
    running.incrementAndGet(); // Finding the groups of large messages can take seconds.
    try {
      completed = submitByQueue(received, requestedAt);
    } finally {
      var unused = completed.thenRun(onCompleted);
      finished();
    }
    while (true) {
      try {
        completed.get(MAX_BATCH_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        return true;
      } catch (TimeoutException slow) {
        if (parts.lanes().idleHandlers() > 0) {
          return false;
        }
      } catch (ExecutionException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  private CompletableFuture<Void> submitByQueue(List<MessageView> received, Instant requestedAt)
      throws InterruptedException {
    Map<Optional<QueueKey>, List<Delivery>> queues = new LinkedHashMap<>();
    for (MessageView view : admit(received)) {
      RawMessage raw = MessageViews.raw(view);
      queues
          .computeIfAbsent(ReceiptHandle.of(view).map(QueueKey::of), queue -> new ArrayList<>())
          .add(
              new Delivery(
                  view, raw, leases.apply(view), parts.traces().received(raw, requestedAt)));
    }
    return submit(List.copyOf(queues.values()));
  }

  /**
   * Returns the messages that may be processed, and releases the others from the budget. Messages
   * that the budget has refused have no body, and go back to the broker.
   */
  private List<MessageView> admit(List<MessageView> received) throws InterruptedException {
    Map<Boolean, List<MessageView>> byRefusal =
        received.stream().collect(Collectors.partitioningBy(budget::isRefused));
    acknowledger.handBackUnsubmitted(requireNonNull(byRefusal.get(true)), DeliveryBudget.MIN_DELAY);
    List<MessageView> admitted = calls.admit(requireNonNull(byRefusal.get(false)));
    if (admitted.size() < received.size()) {
      budget.release(received.stream().filter(view -> !admitted.contains(view)).toList());
    }
    return admitted;
  }

  /** Calls {@link #dispatch} in another thread. The result completes when that call returns. */
  CompletableFuture<Void> dispatchAsync(List<MessageView> received) {
    return start(() -> dispatch(received, parts.traces().now()));
  }

  /**
   * Returns messages to the broker if they arrived after their receive call was abandoned. Does not
   * block.
   */
  // The future from start() is ignored, because a task that fails stops the worker.
  @SuppressWarnings("FutureReturnValueIgnored")
  void handBackLate(List<MessageView> received) {
    start(
        () -> {
          List<MessageView> admitted = admit(received);
          acknowledger.handBackUnsubmitted(admitted, redeliveryDelay(admitted));
          budget.release(admitted);
        });
  }

  /**
   * Submits the messages of each queue. The queues that finish quickly are acknowledged in one
   * request, and each of the others gets its own thread.
   */
  private CompletableFuture<Void> submit(List<List<Delivery>> queues) {
    List<Submission> submissions =
        parts
            .lanes()
            .submitAll(
                queues.stream()
                    .map(queue -> queue.stream().map(Delivery::forLane).toList())
                    .toList());
    if (submissions.size() > 1) {
      awaitQuickMessages(submissions);
    }
    List<CompletableFuture<Void>> settled = new ArrayList<>();
    List<Delivery> finished = new ArrayList<>();
    for (int i = 0; i < queues.size(); i++) {
      List<Delivery> deliveries = queues.get(i);
      Submission submission = submissions.get(i);
      if (submission.durableCount() == deliveries.size()) {
        finished.addAll(deliveries);
      } else {
        settled.add(start(() -> acknowledgeOrHandBack(deliveries, submission)));
      }
    }
    if (!finished.isEmpty()) {
      budget.release(finished.stream().map(Delivery::view).toList());
      settled.add(start(() -> acknowledger.acknowledge(finished)));
    }
    return CompletableFuture.allOf(settled.toArray(CompletableFuture<?>[]::new));
  }

  private static void awaitQuickMessages(List<Submission> submissions) {
    try {
      Submission.awaitQuickMessages(submissions, QUICK_TIME);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt(); // The submitted messages must still be settled.
    }
  }

  private void acknowledgeOrHandBack(List<Delivery> deliveries, Submission submission)
      throws InterruptedException {
    List<MessageView> views = deliveries.stream().map(Delivery::view).toList();
    int acknowledged = 0;
    try {
      for (boolean ended = false; !ended; ) {
        ended = submission.await(ACKNOWLEDGE_INTERVAL);
        if (ended) {
          // Release the bytes first, because the acknowledgement makes the queue deliver again.
          budget.release(views);
        }
        List<Delivery> durable = deliveries.subList(acknowledged, submission.durableCount());
        acknowledged += durable.size();
        acknowledger.acknowledge(durable);
      }
    } catch (InterruptedException stopped) {
      if (acknowledged < deliveries.size()) {
        interruptedBatch = true;
      }
    }
    acknowledger.handBack(
        deliveries.subList(acknowledged, deliveries.size()),
        redeliveryDelay(views.subList(acknowledged, views.size())));
  }

  private Duration redeliveryDelay(List<MessageView> batch) {
    return parts.lanes().isHalted()
        ? deliveryBudget.returnWhenHalted(batch, longPoll)
        : DeliveryBudget.MIN_DELAY;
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
      parts.onFatal().accept(failure);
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
    long deadline = parts.nanoTime().getAsLong() + limit.toNanos();
    try {
      for (long left = limit.toNanos();
          !isIdle() && left > 0;
          left = deadline - parts.nanoTime().getAsLong()) {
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
    return awaitIdle(limit) && !interruptedBatch;
  }
}
