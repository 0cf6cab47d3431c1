package dev.lanekeeper.common.broker;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.jspecify.annotations.Nullable;

/**
 * The invisible time during which the broker reserves a message for this process. This class
 * extends it at intervals of a third of its length, even if the previous request is still
 * unanswered.
 *
 * <p>The lease is measured from the return of the receive call, so it ends slightly earlier at the
 * broker. Correctness does not depend on the lease. If two processes receive the same message,
 * workers are serialized by the lock on the message group's row, and the producer tool's {@code
 * split} command, which receives and forwards messages, at worst forwards one twice. Thread-safe.
 */
public final class Lease {
  private final Call call;
  private final MessageViewImpl view;
  private final Duration length;
  private final LongSupplier nanoTime;
  private final Listener listener;
  private final Future<?> extensions;
  private volatile long endsAt;
  private String handle;
  private CompletableFuture<@Nullable Void> extending = CompletableFuture.completedFuture(null);
  private boolean released;
  private boolean ended;

  /**
   * Starts the lease of a message that has just been received.
   *
   * @param timer runs the extensions until {@link #release}
   */
  public Lease(
      Call call,
      MessageView view,
      Duration length,
      LongSupplier nanoTime,
      ScheduledExecutorService timer,
      Listener listener) {
    this.call = call;
    this.view = (MessageViewImpl) view;
    this.handle = this.view.getReceiptHandle();
    this.length = length;
    this.nanoTime = nanoTime;
    this.listener = listener;
    this.endsAt = nanoTime.getAsLong() + length.toNanos();
    long interval = length.toNanos() / 3;
    this.extensions =
        timer.scheduleWithFixedDelay(this::extend, interval, interval, TimeUnit.NANOSECONDS);
  }

  /** The broker call that sets a message's invisible time, counted from now. */
  @FunctionalInterface
  public interface Call {
    CompletableFuture<Void> changeInvisibleTime(MessageView view, Duration invisibleTime);
  }

  /** Notified of each extension; {@code accepted} is false if it failed. */
  @FunctionalInterface
  public interface Listener {
    void extended(boolean accepted);
  }

  /** Returns whether the broker still reserves the message for this process. */
  public boolean isValid() {
    return nanoTime.getAsLong() - endsAt < 0;
  }

  /** Returns whether the lease is valid and still extended. */
  public synchronized boolean isHeld() {
    return !released && isValid();
  }

  /**
   * Stops extending the lease. The returned future completes when the last extension request has
   * finished; until then, the message's receipt handle may change.
   */
  public synchronized CompletableFuture<@Nullable Void> release() {
    released = true;
    extensions.cancel(false);
    return extending;
  }

  /**
   * Invalidates the lease of a message that is returned to the broker unprocessed, so that no
   * handler starts to process the message.
   *
   * @return false if this method was called before
   */
  public synchronized boolean end() {
    if (ended) {
      return false;
    }
    var _ = release();
    ended = true;
    endsAt = nanoTime.getAsLong();
    return true;
  }

  synchronized void extend() {
    if (!isHeld()) {
      return;
    }
    long requestedAt = nanoTime.getAsLong();
    extending =
        call.changeInvisibleTime(view, length)
            .handle((_, failure) -> {
              recordExtension(requestedAt, failure == null);
              listener.extended(failure == null);
              return null;
            });
  }

  /** Records the result of an extension. Results may arrive late and out of order. */
  private synchronized void recordExtension(long requestedAt, boolean accepted) {
    if (!accepted) {
      // A failed change of the invisible time clears the message's receipt handle (rocketmq#9515).
      // Restore the last valid handle, because the acknowledgement needs it.
      view.setReceiptHandle(handle);
      return;
    }
    handle = view.getReceiptHandle();
    long end = requestedAt + length.toNanos();
    if (!ended && end - endsAt > 0) {
      endsAt = end;
    }
  }
}
