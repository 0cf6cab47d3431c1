package dev.lanekeeper.common.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.tracing.MessageSpans;
import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the producer writes into a message for its trace. */
class SendTracerTest {
  private static final String OWN = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final OpenTelemetrySdk sdk =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                  .build())
          .build();
  private final SendTracer traced = new SendTracer(MessageSpans.of(sdk), "ledger");
  private final List<EventMessage> sent = new ArrayList<>();

  @AfterEach
  void close() {
    sdk.close();
  }

  @Test
  void messageCarriesTheContextOfItsSpan() {
    send(message());
    SpanData span = only();
    assertThat(span.getName()).isEqualTo("send ledger");
    assertThat(span.getKind()).isEqualTo(SpanKind.PRODUCER);
    assertThat(attribute(span, "messaging.system")).isEqualTo("rocketmq");
    assertThat(attribute(span, "messaging.destination.name")).isEqualTo("ledger");
    assertThat(attribute(span, "messaging.rocketmq.message.group")).isEqualTo("A");
    assertThat(attribute(span, "messaging.message.id")).isEqualTo("id-1");
    assertThat(attribute(span, "cloudevents.event_id")).isEqualTo("1");
    assertThat(sent.get(0).properties().get("traceparent"))
        .startsWith("00-" + span.getTraceId() + "-" + span.getSpanId() + "-0");
  }

  @Test
  void traceContextIsNotPartOfTheMessagesIdentity() {
    send(message());
    send(message());
    assertThat(sent.get(0).properties()).isNotEqualTo(sent.get(1).properties());
    assertThat(sent.get(0).receipt(Optional.empty()))
        .isEqualTo(sent.get(1).receipt(Optional.empty()))
        .isEqualTo(message().receipt(Optional.empty()));
  }

  @Test
  void existingTraceContextIsKept() {
    send(message().withProperties(Map.of("traceparent", OWN)));
    assertThat(sent.get(0).properties()).containsEntry("traceparent", OWN);
    assertThat(only().getTraceId()).isEqualTo(OWN.substring(3, 35));
    assertThat(only().getParentSpanId()).isEqualTo(OWN.substring(36, 52));
  }

  @Test
  void withoutTracingTheMessageIsSentAsItIs() {
    EventMessage message = message();
    var _ = new SendTracer(MessageSpans.OFF, "ledger").trace(message, this::stored);
    assertThat(sent).containsExactly(message);
    assertThat(exporter.getFinishedSpanItems()).isEmpty();
  }

  @Test
  void messageWithoutRoomForTheContextIsSentUnchanged() {
    EventMessage message = message();
    int room = 128 - message.properties().size();
    EventMessage full =
        message.withProperties(
            IntStream.range(0, room)
                .boxed()
                .collect(Collectors.toMap(number -> "p" + number, _ -> "x")));
    send(full);
    assertThat(sent).containsExactly(full);
    assertThat(exporter.getFinishedSpanItems()).hasSize(1);
  }

  @Test
  void failureIsRecordedInTheSpan() {
    var _ =
        traced.trace(
            message(), _ -> CompletableFuture.failedFuture(new IllegalStateException("away")));
    assertThat(only().getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    assertThat(attribute(only(), "error.type")).isEqualTo("java.lang.IllegalStateException");
  }

  /** Builds the message again on each call, as another run would. */
  private EventMessage message() {
    CloudEvent event =
        CloudEventBuilder.v1()
            .withId("1")
            .withSource(URI.create("/orders/A"))
            .withType("created")
            .build();
    return EventMessage.of(event, "A", 1, "created", "A-1", "{}".getBytes(UTF_8));
  }

  private void send(EventMessage what) {
    assertThat(traced.trace(what, this::stored)).isCompleted();
  }

  private CompletableFuture<Receipt.Stored> stored(EventMessage what) {
    sent.add(what);
    return CompletableFuture.completedFuture(new Receipt.Stored("id-" + sent.size(), 0, 0));
  }

  private SpanData only() {
    assertThat(exporter.getFinishedSpanItems()).hasSize(1);
    return exporter.getFinishedSpanItems().get(0);
  }

  private static String attribute(SpanData span, String name) {
    return String.valueOf(span.getAttributes().get(AttributeKey.stringKey(name)));
  }
}
