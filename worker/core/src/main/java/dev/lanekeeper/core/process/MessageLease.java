package dev.lanekeeper.core.process;

import dev.lanekeeper.core.store.deferred.DeferredCopy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This worker's right to process a message: first the broker's invisible time, and once the message
 * is deferred, its row in the database. A message can be deferred while its handler runs, so this
 * is the one mutable object that lanes and processing share. Thread-safe.
 */
public final class MessageLease {

  private final BooleanSupplier isInvisible;
  private final Supplier<Duration> sinceDelivery;
  private volatile @Nullable DeferredCopy copy;
  private volatile boolean deferred;

  /**
   * Creates the lease of a delivered message.
   *
   * @param isInvisible whether the broker still hides the message from other workers
   * @param sinceDelivery how long ago the message was delivered
   */
  public MessageLease(BooleanSupplier isInvisible, Supplier<Duration> sinceDelivery) {
    this.isInvisible = isInvisible;
    this.sinceDelivery = sinceDelivery;
  }

  /** Returns a lease that never ends, for a message that was read from the database. */
  public static MessageLease unlimited() {
    return new MessageLease(() -> true, () -> Duration.ZERO);
  }

  public boolean isValid() {
    return deferred || isInvisible.getAsBoolean();
  }

  Duration sinceDelivery() {
    return sinceDelivery.get();
  }

  /** Returns the message's row among the deferred messages, which may not be committed yet. */
  public Optional<DeferredCopy> copy() {
    return Optional.ofNullable(copy);
  }

  long position() {
    return copy().map(DeferredCopy::position).orElse(DeferredCopy.LAST_POSITION);
  }

  public void setCopy(@Nullable DeferredCopy row) {
    copy = row;
  }

  /** Records that the {@link #copy} is committed. */
  public void markDeferred() {
    deferred = true;
  }

  public boolean isDeferred() {
    return deferred;
  }
}
