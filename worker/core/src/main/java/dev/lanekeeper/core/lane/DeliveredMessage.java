package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.trace.DeliveryTrace;
import java.util.function.BooleanSupplier;

/**
 * A message that the broker has delivered.
 *
 * @param hasLease whether the broker still reserves the message for this worker; checked before
 *     each attempt, and again before the handler runs
 * @param trace the trace of this delivery
 */
public record DeliveredMessage(
    RawMessage raw, BooleanSupplier hasLease, DeliveryTrace trace, CrashDetection.Past past) {

  /** Creates a message that another worker may have received before. */
  public DeliveredMessage(RawMessage raw, BooleanSupplier hasLease, DeliveryTrace trace) {
    this(raw, hasLease, trace, CrashDetection.Past.UNKNOWN);
  }

  /** Creates a message that is not traced. */
  public DeliveredMessage(RawMessage raw, BooleanSupplier hasLease) {
    this(raw, hasLease, DeliveryTrace.NONE);
  }
}
