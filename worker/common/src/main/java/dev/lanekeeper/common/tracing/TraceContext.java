package dev.lanekeeper.common.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a trace context as the message properties {@code traceparent} and {@code
 * tracestate}. W3C Trace Context and the distributed tracing extension of CloudEvents define these
 * names. Stateless.
 */
public final class TraceContext {
  /** The prefix that some producers put before CloudEvents extensions. */
  private static final String EXTENSION_PREFIX = "CE_";

  private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();

  private static final TextMapGetter<Map<String, String>> PROPERTIES =
      new TextMapGetter<>() {
        @SuppressWarnings("deprecation") // Older versions of OpenTelemetry require it.
        @Override
        public Iterable<String> keys(Map<String, String> properties) {
          return properties.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, String> properties, String name) {
          if (properties == null) {
            return null;
          }
          String value = properties.get(name);
          return value == null ? properties.get(EXTENSION_PREFIX + name) : value;
        }
      };

  private TraceContext() {}

  /** Extracts a message's trace context. Returns the root context if it is missing or invalid. */
  public static Context of(Map<String, String> properties) {
    return W3C.extract(Context.root(), properties, PROPERTIES);
  }

  /** Returns the properties that propagate a context; empty if the context has no span. */
  public static Map<String, String> properties(Context context) {
    if (!Span.fromContext(context).getSpanContext().isValid()) {
      return Map.of();
    }
    Map<String, String> properties = new HashMap<>();
    W3C.inject(
        context,
        properties,
        (carrier, name, value) -> Objects.requireNonNull(carrier).put(name, value));
    return Map.copyOf(properties);
  }
}
