package dev.lanekeeper.common.send;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.common.tracing.SendSpan;
import dev.lanekeeper.common.tracing.TracedMessage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Records a span for each attempt to send a message. Thread-safe. */
public final class SendTracer {
  private final MessageSpans spans;
  private final String topic;

  public SendTracer(MessageSpans spans, String topic) {
    this.spans = spans;
    this.topic = topic;
  }

  /**
   * Sends a message within a span.
   *
   * @param send sends the message. The span's trace context is added to the message first, unless
   *     the message already has one
   */
  public CompletableFuture<Receipt.Stored> trace(
      EventMessage message, Function<EventMessage, CompletableFuture<Receipt.Stored>> send) {
    if (!spans.isEnabled()) {
      return send.apply(message);
    }
    SendSpan span = SendSpan.begin(spans, traced(message));
    try {
      return send.apply(message.withPropertiesIfAllowed(span.properties()))
          .whenComplete(
              (stored, failure) -> span.end(stored == null ? null : stored.messageId(), failure));
    } catch (RuntimeException refused) {
      span.end(null, refused);
      throw refused;
    }
  }

  private TracedMessage traced(EventMessage message) {
    return new TracedMessage(
        topic,
        message.messageGroup(),
        Optional.empty(),
        Optional.empty(),
        message.body().length,
        message.properties());
  }
}
