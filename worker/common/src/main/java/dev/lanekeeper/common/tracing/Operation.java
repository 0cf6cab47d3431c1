package dev.lanekeeper.common.tracing;

import io.opentelemetry.api.trace.SpanKind;
import java.util.Locale;

/** The operation types of OpenTelemetry's messaging conventions. */
public enum Operation {
  /** Sending a message to the broker; called "publish" in older conventions. */
  SEND(SpanKind.PRODUCER),
  /** Receiving a message from the broker. */
  RECEIVE(SpanKind.CLIENT),
  /** Running the handler and deciding the message's outcome. */
  PROCESS(SpanKind.CONSUMER),
  /** Reporting the outcome to the broker. */
  SETTLE(SpanKind.CLIENT);

  private final SpanKind kind;

  Operation(SpanKind kind) {
    this.kind = kind;
  }

  SpanKind kind() {
    return kind;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
