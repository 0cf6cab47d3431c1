package dev.lanekeeper.testing;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Processor;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One delivery of a message to {@link ProcessingFixture}. It remembers the attempts that were made
 * with it, as a lane does. Not thread-safe.
 */
public final class TestDelivery {

  private final MessageLease lease;
  private final boolean isSuspect;
  private @Nullable Envelope next;

  private TestDelivery(MessageLease lease, boolean isSuspect) {
    this.lease = lease;
    this.isSuspect = isSuspect;
  }

  /** Returns the delivery of a message that no worker has attempted. */
  public static TestDelivery first() {
    return new TestDelivery(MessageLease.unlimited(), false);
  }

  /** Returns the delivery of a message that a worker may have attempted before it crashed. */
  public static TestDelivery repeated() {
    return new TestDelivery(MessageLease.unlimited(), true);
  }

  /** Returns a first delivery whose lease can expire. */
  public static TestDelivery withLease(BooleanSupplier hasLease) {
    return new TestDelivery(new MessageLease(hasLease, () -> Duration.ZERO), false);
  }

  /** Returns a first delivery that happened some time ago. */
  public static TestDelivery withAge(Supplier<Duration> age) {
    return new TestDelivery(new MessageLease(() -> true, age), false);
  }

  /** Returns the delivery of a deferred message from its row. */
  public static TestDelivery of(DeferredCopy row) {
    TestDelivery delivery = first();
    delivery.lease.setCopy(row);
    return delivery;
  }

  /** Returns the delivery of a deferred message to a worker that has taken its group over. */
  public static TestDelivery takenOver(DeferredCopy row) {
    TestDelivery delivery = repeated();
    delivery.lease.setCopy(row);
    delivery.lease.markDeferred();
    return delivery;
  }

  /** Returns the request to defer a message that was delivered for the first time. */
  public static Deferrals.Request toDefer(RawMessage message) {
    return new Deferrals.Request(first().envelope(message), Duration.ZERO);
  }

  public Envelope envelope(RawMessage raw) {
    GroupKey key = new GroupKey(ProcessingFixture.CONSUMER_GROUP, raw.topic(), raw.messageGroup());
    return next != null ? next : Envelope.of(key, raw, lease, isSuspect);
  }

  /** Returns the envelope for a retry, if there was an attempt. */
  Optional<Envelope> retry() {
    return Optional.ofNullable(next);
  }

  Outcome attempt(Processor processor, Envelope envelope) {
    Outcome outcome = processor.process(List.of(envelope), HandlerSlot.NONE);
    if (outcome instanceof Outcome.TryAgain again) {
      next = again.next();
    }
    return outcome;
  }
}
