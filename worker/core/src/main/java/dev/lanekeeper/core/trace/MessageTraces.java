package dev.lanekeeper.core.trace;

import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.common.tracing.Operation;
import dev.lanekeeper.common.tracing.TraceContext;
import dev.lanekeeper.common.tracing.TracedMessage;
import dev.lanekeeper.core.message.RawMessage;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Continues the sender's trace with spans for receiving, each processing attempt, and settling
 * (reporting the outcome to the broker). Starts a new trace for a message that has none. Immutable
 * and thread-safe.
 */
public final class MessageTraces {
  /** Disables tracing. */
  public static final MessageTraces OFF = new MessageTraces(MessageSpans.OFF, "");

  private final MessageSpans spans;
  private final String consumerGroup;

  public MessageTraces(MessageSpans spans, String consumerGroup) {
    this.spans = spans;
    this.consumerGroup = consumerGroup;
  }

  public boolean isEnabled() {
    return spans.isEnabled();
  }

  /** Returns the start time for a span created later. Does not read the clock if tracing is off. */
  public Instant now() {
    return isEnabled() ? Instant.now() : Instant.EPOCH;
  }

  /**
   * Records the receive span of a message. The span starts no earlier than the message was created,
   * because a long-polling receive call may have begun before that.
   *
   * @param receiveStart the value of {@link #now} when the receive call began
   */
  public DeliveryTrace received(RawMessage raw, Instant receiveStart) {
    if (!isEnabled()) {
      return DeliveryTrace.NONE;
    }
    Instant now = now();
    Instant begin = raw.bornAt().isAfter(receiveStart) ? raw.bornAt() : receiveStart;
    TracedMessage message = traced(raw);
    Span span =
        spans.beginAt(
            begin.isAfter(now) ? now : begin,
            Operation.RECEIVE,
            TraceContext.of(raw.properties()),
            message);
    span.end(now);
    return new DeliveryTrace(spans, message, Context.root().with(span));
  }

  /**
   * Starts a processing span. Its parent is the delivery's span, or else the thread's current one.
   * If there is none, as for a held message, the parent is the trace context in the message's
   * properties.
   */
  public Span process(RawMessage raw, DeliveryTrace delivery) {
    Context current = delivery.isEnabled() ? delivery.context() : Context.current();
    boolean delivered = Span.fromContext(current).getSpanContext().isValid();
    Context parent = delivered ? current : TraceContext.of(raw.properties());
    return spans.begin(Operation.PROCESS, parent, traced(raw));
  }

  /** Starts the span of a batch, with a link to each message's sender, or else to its delivery. */
  public Span processBatch(List<RawMessage> messages, List<DeliveryTrace> deliveries) {
    List<SpanContext> links = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      SpanContext sender =
          Span.fromContext(TraceContext.of(messages.get(i).properties())).getSpanContext();
      links.add(
          sender.isValid()
              ? sender
              : Span.fromContext(deliveries.get(i).context()).getSpanContext());
    }
    return spans.beginBatch(messages.getFirst().topic(), consumerGroup, links);
  }

  private TracedMessage traced(RawMessage raw) {
    return new TracedMessage(
        raw.topic(),
        raw.messageGroup(),
        Optional.of(consumerGroup),
        Optional.of(raw.messageId()),
        raw.body().length,
        raw.properties());
  }
}
