package org.apache.rocketmq.client.java.impl.consumer;

import dev.lanekeeper.common.broker.EmptyReceiveBackoff;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.ListenableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Delays the result of a receive call if the broker keeps returning empty responses immediately, so
 * that the consumer does not poll in a busy loop; see {@link EmptyReceiveBackoff}. Thread-safe.
 */
@NullMarked
final class ReceivePacer {
  private final EmptyReceiveBackoff backoff = new EmptyReceiveBackoff(System::nanoTime);

  /**
   * Returns a future with the result of the call, delayed if necessary. The call must have just
   * started, because its duration is measured from now.
   */
  ListenableFuture<ReceiveMessageResult> pace(
      MessageQueueImpl queue, ListenableFuture<ReceiveMessageResult> call) {
    long started = System.nanoTime();
    return Futures.transformAsync(
        call,
        result -> {
          Duration elapsed = Duration.ofNanos(System.nanoTime() - started);
          Duration pause =
              backoff.pauseAfter(
                  queue.getBroker().getName(), result.getMessageViewImpls().size(), elapsed);
          backoff.requireWorking(queue.getBroker().getName());
          return pause.isZero()
              ? call
              : Futures.submitAsync(
                  () -> call,
                  CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS));
        },
        Runnable::run);
  }
}
