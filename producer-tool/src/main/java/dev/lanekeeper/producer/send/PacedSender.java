package dev.lanekeeper.producer.send;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.producer.message.EventMessage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the send rate by spacing messages evenly. It does not catch up after a delay, so there are
 * no bursts. Not thread-safe.
 */
public final class PacedSender implements MessageSender {
  private final MessageSender sender;
  private final long distance;
  private final LongSupplier nanoTime;
  private final Pause pause;
  private long next;

  /** Blocks the calling thread for a given time. */
  public interface Pause {
    void await(long nanos) throws InterruptedException;
  }

  /**
   * @param sender the delegate, which the caller must close
   * @param perSecond the maximum rate, greater than 0
   * @param nanoTime a monotonic clock
   */
  public PacedSender(MessageSender sender, double perSecond, LongSupplier nanoTime, Pause pause) {
    this.sender = sender;
    this.distance = (long) (TimeUnit.SECONDS.toNanos(1) / perSecond);
    this.nanoTime = nanoTime;
    this.pause = pause;
    this.next = nanoTime.getAsLong();
  }

  @Override
  public CompletableFuture<Receipt.Stored> send(EventMessage message) {
    long early = next - nanoTime.getAsLong();
    if (early > 0) {
      try {
        pause.await(early);
      } catch (InterruptedException interrupted) {
        // The caller stops when it waits for the response.
        Thread.currentThread().interrupt();
      }
    }
    next += distance + Math.max(0, -early);
    return sender.send(message);
  }
}
