package dev.lanekeeper.worker.lane;

import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.trace.DeliveryTrace;
import java.util.function.BooleanSupplier;

/**
 * A message that the broker has delivered.
 *
 * @param isOurs whether this worker still has the lease; checked before each attempt, and again
 *     before the handler runs
 * @param trace the trace of this delivery
 */
public record Delivered(RawMessage raw, BooleanSupplier isOurs, DeliveryTrace trace) {

  /** Creates a message that is not traced. */
  public Delivered(RawMessage raw, BooleanSupplier isOurs) {
    this(raw, isOurs, DeliveryTrace.NONE);
  }
}
