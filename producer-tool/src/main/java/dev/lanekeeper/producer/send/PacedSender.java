package dev.lanekeeper.producer.send;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the send rate by spacing messages evenly. It does not catch up after a delay, so there are
 * no bursts. Not thread-safe.
 */
public final class PacedSender implements MessageSender {
  private final MessageSender sender;
  private final long intervalNanos;
  private final LongSupplier nanoTime;
  private final Sleeper sleeper;
  private long nextSendNanos;

  /** Blocks the calling thread for a given time. */
  public interface Sleeper {
    void await(long nanos) throws InterruptedException;
  }

  /**
   * @param sender the delegate, which the caller must close
   * @param perSecond the maximum rate, greater than 0
   * @param nanoTime a monotonic clock
   */
  public PacedSender(
      MessageSender sender, double perSecond, LongSupplier nanoTime, Sleeper sleeper) {
    this.sender = sender;
    this.intervalNanos = (long) (TimeUnit.SECONDS.toNanos(1) / perSecond);
    this.nanoTime = nanoTime;
    this.sleeper = sleeper;
    this.nextSendNanos = nanoTime.getAsLong();
  }

  @Override
  public CompletableFuture<Receipt.Stored> send(EventMessage message) {
    long waitNanos = nextSendNanos - nanoTime.getAsLong();
    if (waitNanos > 0) {
      try {
        sleeper.await(waitNanos);
      } catch (InterruptedException _) {
        // Restore the interrupt flag, so that the caller gets an InterruptedException when it
        // waits for the broker's response.
        Thread.currentThread().interrupt();
      }
    }
    nextSendNanos += intervalNanos + Math.max(0, -waitNanos);
    return sender.send(message);
  }
}
