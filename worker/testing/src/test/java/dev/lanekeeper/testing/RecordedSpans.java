package dev.lanekeeper.testing;

import dev.lanekeeper.common.tracing.MessageSpans;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;

/** Spans that are kept in memory, in the order in which they ended. Thread-safe. */
public final class RecordedSpans implements AutoCloseable {
  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final OpenTelemetrySdk sdk =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                  .build())
          .build();

  /** Returns the span factory whose spans are recorded. */
  public MessageSpans spans() {
    return MessageSpans.of(sdk);
  }

  public List<SpanData> ended() {
    return exporter.getFinishedSpanItems();
  }

  /** Returns the span with this name, and fails unless there is exactly one. */
  public SpanData only(String name) {
    List<SpanData> found = ended().stream().filter(span -> span.getName().equals(name)).toList();
    if (found.size() != 1) {
      throw new AssertionError(found.size() + " spans " + name + " of " + ended());
    }
    return found.get(0);
  }

  /** Returns an attribute as text. */
  public static String attribute(SpanData span, String name) {
    return String.valueOf(span.getAttributes().get(AttributeKey.stringKey(name)));
  }

  @Override
  public void close() {
    sdk.close();
  }
}
