package org.apache.rocketmq.client.java.impl.consumer;

import dev.lanekeeper.common.broker.EmptyReceiveBackoff;
import dev.lanekeeper.common.broker.ProcessorLoad;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.broker.ReceiveLinger;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.ListenableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when receive calls start and end. A call waits while messages gather at its broker; see
 * {@link ReceiveLinger}. Its result is delayed if the broker keeps returning empty responses
 * immediately; see {@link EmptyReceiveBackoff}. Thread-safe.
 */
@NullMarked
final class ReceivePacer {
  // A broker that reads a backlog from disk returns only 8 messages or 64 kB of each queue.
  private static final int LARGE_COUNT = 8;
  private static final int LARGE_BYTES = 32 << 10;

  private final Map<String, ReceiveLinger> lingers = new ConcurrentHashMap<>();
  private final ReceiveLinger.Intervals intervals;
  private final LongSupplier nanoTime;
  private final EmptyReceiveBackoff backoff;

  ReceivePacer(ReceiveLinger.Intervals intervals, LongSupplier nanoTime) {
    this.intervals = intervals;
    this.nanoTime = nanoTime;
    this.backoff = new EmptyReceiveBackoff(nanoTime);
  }

  /** Returns a future that completes when a call for the queue may start. */
  CompletableFuture<?> nextStart(MessageQueueImpl queue) {
    return linger(queue).nextStart();
  }

  private ReceiveLinger linger(MessageQueueImpl queue) {
    return lingers.computeIfAbsent(
        queue.getBroker().getName(),
        _ ->
            new ReceiveLinger(
                intervals,
                nanoTime,
                (delay, task) ->
                    CompletableFuture.delayedExecutor(
                            delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                        .execute(task),
                ProcessorLoad.SYSTEM::isSaturated));
  }

  /**
   * Returns a future with the result of the call, delayed if necessary. The call must have just
   * started, because its duration is measured from now.
   */
  ListenableFuture<ReceiveMessageResult> pace(
      MessageQueueImpl queue, int requested, ListenableFuture<ReceiveMessageResult> call) {
    long started = nanoTime.getAsLong();
    return Futures.transformAsync(
        call,
        result -> {
          Duration elapsed = Duration.ofNanos(nanoTime.getAsLong() - started);
          List<MessageViewImpl> messages = result.getMessageViewImpls();
          linger(queue).received(messages.size(), isLarge(messages, requested));
          Duration pause =
              backoff.pauseAfter(queue.getBroker().getName(), messages.size(), elapsed);
          backoff.requireWorking(queue.getBroker().getName());
          return pause.isZero()
              ? call
              : Futures.submitAsync(
                  () -> call,
                  CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS));
        },
        Runnable::run);
  }

  /** Returns whether a limit may have cut the response short. */
  private static boolean isLarge(List<MessageViewImpl> messages, int requested) {
    if (messages.size() >= requested) {
      return true;
    }
    Map<Integer, Integer> countOfQueue = new HashMap<>();
    long bytes = 0;
    for (MessageViewImpl message : messages) {
      int queue = ReceiptHandle.of(message).map(ReceiptHandle::queueId).orElse(0);
      bytes += message.getBody().remaining();
      if (countOfQueue.merge(queue, 1, Integer::sum) >= LARGE_COUNT || bytes >= LARGE_BYTES) {
        return true;
      }
    }
    return false;
  }
}
