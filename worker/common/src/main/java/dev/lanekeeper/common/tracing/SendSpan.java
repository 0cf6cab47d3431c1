package dev.lanekeeper.common.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The span of sending one message. Its context is added to the message. If the message already has
 * a context, the span joins that trace and the message is unchanged. Thread-safe.
 */
public final class SendSpan {
  private final Span span;
  private final Map<String, String> properties;

  private SendSpan(Span span, Map<String, String> properties) {
    this.span = span;
    this.properties = properties;
  }

  /** Starts the span. */
  public static SendSpan begin(MessageSpans spans, TracedMessage message) {
    Context existingContext = TraceContext.of(message.properties());
    Span span = spans.begin(Operation.SEND, existingContext, message);
    boolean hasContext = Span.fromContext(existingContext).getSpanContext().isValid();
    return new SendSpan(
        span, hasContext ? Map.of() : TraceContext.properties(Context.root().with(span)));
  }

  /**
   * Returns the trace properties to add to the message. They do not affect the detection of
   * duplicates.
   */
  public Map<String, String> properties() {
    return properties;
  }

  /** Ends the span with the broker's message ID, or with the failure of the send. */
  public void end(@Nullable String messageId, @Nullable Throwable failure) {
    if (messageId != null) {
      MessageSpans.recordMessageId(span, messageId);
    }
    if (failure != null) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
      MessageSpans.recordFailure(span, cause == null ? failure : cause);
    }
    span.end();
  }
}
