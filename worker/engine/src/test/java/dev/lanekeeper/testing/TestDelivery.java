package dev.lanekeeper.testing;

import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.Deferrals;
import dev.lanekeeper.engine.internal.process.ProcessingState;
import dev.lanekeeper.engine.internal.store.DeferredCopy;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One delivery of a message to {@link ProcessingFixture}. It remembers the attempts that were made
 * with it, as a lane does. Not thread-safe.
 */
public final class TestDelivery {

  final ProcessingState state;

  private TestDelivery(ProcessingState state) {
    this.state = state;
  }

  /** Returns the delivery of a message that no worker has attempted. */
  public static TestDelivery first() {
    return new TestDelivery(new ProcessingState(false));
  }

  /** Returns the delivery of a message that a worker may have attempted before it crashed. */
  public static TestDelivery repeated() {
    return new TestDelivery(new ProcessingState(true));
  }

  /** Returns a first delivery whose lease can expire. */
  public static TestDelivery withLease(BooleanSupplier hasLease) {
    return new TestDelivery(new ProcessingState(false, hasLease, () -> Duration.ZERO));
  }

  /** Returns a first delivery that happened some time ago. */
  public static TestDelivery withAge(Supplier<Duration> age) {
    return new TestDelivery(new ProcessingState(false, () -> true, age));
  }

  /** Returns the delivery of a deferred message from its row. */
  public static TestDelivery of(DeferredCopy row) {
    TestDelivery delivery = first();
    delivery.state.setDeferredCopy(row);
    return delivery;
  }

  /** Returns the request to defer a message that was delivered for the first time. */
  public static Deferrals.Request toDefer(RawMessage message) {
    return new Deferrals.Request(
        ProcessingFixture.key(message.messageGroup()), message, first().state, Duration.ZERO);
  }
}
