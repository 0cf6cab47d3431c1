package dev.lanekeeper.common.tracing;

import static io.opentelemetry.api.common.AttributeKey.longKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Creates spans that follow OpenTelemetry's semantic conventions for messaging, RocketMQ and
 * CloudEvents. Groups and IDs are span attributes, where high cardinality is harmless, unlike in
 * metric labels. Immutable and thread-safe.
 */
public final class MessageSpans {
  /**
   * The instance to use if tracing is disabled. Callers avoid all overhead by checking {@link
   * #isEnabled} first.
   */
  public static final MessageSpans OFF = new MessageSpans(OpenTelemetry.noop(), false);

  private static final AttributeKey<String> SYSTEM = stringKey("messaging.system");
  private static final AttributeKey<String> OPERATION_NAME = stringKey("messaging.operation.name");
  private static final AttributeKey<String> OPERATION_TYPE = stringKey("messaging.operation.type");
  private static final AttributeKey<String> DESTINATION = stringKey("messaging.destination.name");
  private static final AttributeKey<String> CONSUMER_GROUP =
      stringKey("messaging.consumer.group.name");
  private static final AttributeKey<String> MESSAGE_ID = stringKey("messaging.message.id");
  private static final AttributeKey<Long> BODY_SIZE = longKey("messaging.message.body.size");
  private static final AttributeKey<Long> BATCH_SIZE = longKey("messaging.batch.message_count");
  private static final AttributeKey<String> MESSAGE_GROUP =
      stringKey("messaging.rocketmq.message.group");
  private static final AttributeKey<String> MESSAGE_TYPE =
      stringKey("messaging.rocketmq.message.type");
  private static final AttributeKey<String> ERROR_TYPE = stringKey("error.type");

  private static final Map<String, AttributeKey<String>> ATTRIBUTE_BY_PROPERTY =
      Map.of(
          "CE_id", stringKey("cloudevents.event_id"),
          "CE_source", stringKey("cloudevents.event_source"),
          "CE_type", stringKey("cloudevents.event_type"));

  private final Tracer tracer;
  private final boolean enabled;

  private MessageSpans(OpenTelemetry telemetry, boolean enabled) {
    this.tracer = telemetry.getTracer("dev.lanekeeper");
    this.enabled = enabled;
  }

  /** Returns an instance that exports its spans through the given OpenTelemetry. */
  public static MessageSpans of(OpenTelemetry telemetry) {
    return new MessageSpans(telemetry, true);
  }

  public boolean isEnabled() {
    return enabled;
  }

  /** Starts a span now. */
  public Span begin(Operation operation, Context parent, TracedMessage message) {
    return builder(operation, parent, message).startSpan();
  }

  /**
   * Starts a span with a start time in the past, for work such as a receive call, which begins
   * before the message is known.
   */
  public Span beginAt(Instant begin, Operation operation, Context parent, TracedMessage message) {
    return builder(operation, parent, message).setStartTimestamp(begin).startSpan();
  }

  /** Starts a trace for the processing of several messages, with one link for each. */
  public Span beginBatch(String topic, String consumerGroup, List<SpanContext> messages) {
    SpanBuilder builder =
        builder(Operation.PROCESS, topic)
            .setNoParent()
            .setAttribute(CONSUMER_GROUP, consumerGroup)
            .setAttribute(BATCH_SIZE, (long) messages.size());
    // The SDK keeps only the first 128 links by default.
    messages.stream()
        .sorted(Comparator.comparing(link -> !link.isSampled()))
        .forEach(builder::addLink);
    return builder.startSpan();
  }

  private SpanBuilder builder(Operation operation, String topic) {
    return tracer
        .spanBuilder(operation.label() + " " + topic)
        .setSpanKind(operation.kind())
        .setAttribute(SYSTEM, "rocketmq")
        .setAttribute(OPERATION_NAME, operation.label())
        .setAttribute(OPERATION_TYPE, operation.label())
        .setAttribute(DESTINATION, topic);
  }

  private SpanBuilder builder(Operation operation, Context parent, TracedMessage message) {
    SpanBuilder builder =
        builder(operation, message.topic())
            .setParent(parent)
            .setAttribute(MESSAGE_GROUP, message.messageGroup())
            .setAttribute(MESSAGE_TYPE, "fifo")
            .setAttribute(BODY_SIZE, (long) message.bodyBytes());
    message.consumerGroup().ifPresent(group -> builder.setAttribute(CONSUMER_GROUP, group));
    message.messageId().ifPresent(id -> builder.setAttribute(MESSAGE_ID, id));
    ATTRIBUTE_BY_PROPERTY.forEach((property, attribute) -> {
      String value = message.properties().get(property);
      if (value != null) {
        builder.setAttribute(attribute, value);
      }
    });
    return builder;
  }

  /** Records the message ID that the broker assigned. */
  public static void recordMessageId(Span span, String messageId) {
    span.setAttribute(MESSAGE_ID, messageId);
  }

  /**
   * Marks the span as failed. Tolerates an exception whose own methods throw, because tracing must
   * not break processing.
   */
  public static void recordFailure(Span span, Throwable failure) {
    span.setAttribute(ERROR_TYPE, failure.getClass().getName()).setStatus(StatusCode.ERROR);
    try {
      span.recordException(failure);
    } catch (RuntimeException | LinkageError | StackOverflowError unprintable) {
      span.setAttribute("lanekeeper.untold", unprintable.getClass().getName());
    }
  }
}
