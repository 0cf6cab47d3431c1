package dev.lanekeeper.core.receive;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.with;
import static dev.lanekeeper.testing.RecordedSpans.attribute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.tracing.SendSpan;
import dev.lanekeeper.common.tracing.TracedMessage;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.Submission;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedSpans;
import dev.lanekeeper.testing.TestParts;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Producer and consumer are in one trace. The message has passed through the producer's span, and
 * goes through a receive loop, its lane and the processor.
 */
class TraceTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final RecordedSpans recorded = new RecordedSpans();
  private final MessageTraces traces =
      new MessageTraces(recorded.spans(), ProcessingFixture.CONSUMER_GROUP);
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ManualTimer timer = new ManualTimer();
  private final ScriptedConsumer consumer = new ScriptedConsumer();

  private final List<Throwable> fatal = new ArrayList<>();
  private final AtomicReference<String> handlerSpanId = new AtomicReference<>("");

  @AfterEach
  void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    recorded.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void producerAndConsumerAreInOneTrace() throws InterruptedException {
    receive(sent(sequenced("A", 1)));

    SpanData send = recorded.only("send test");
    SpanData receive = recorded.only("receive test");
    SpanData process = recorded.only("process test");
    SpanData settle = recorded.only("settle test");
    assertThat(recorded.ended())
        .hasSize(4)
        .allMatch(span -> span.getTraceId().equals(send.getTraceId()))
        .allMatch(span -> attribute(span, "messaging.system").equals("rocketmq"))
        .allMatch(span -> attribute(span, "messaging.destination.name").equals("test"))
        .allMatch(span -> attribute(span, "messaging.rocketmq.message.group").equals("A"))
        .allMatch(span -> attribute(span, "cloudevents.event_source").equals("/test/A"));
    assertThat(receive.getParentSpanId()).isEqualTo(send.getSpanId());
    assertThat(process.getParentSpanId()).isEqualTo(receive.getSpanId());
    assertThat(settle.getParentSpanId()).isEqualTo(receive.getSpanId());
    assertThat(List.of(send.getKind(), receive.getKind(), process.getKind(), settle.getKind()))
        .containsExactly(SpanKind.PRODUCER, SpanKind.CLIENT, SpanKind.CONSUMER, SpanKind.CLIENT);
    assertThat(attribute(process, "messaging.consumer.group.name")).isEqualTo("tests");
    assertThat(attribute(process, "lanekeeper.fate")).isEqualTo("applied");
    assertThat(attribute(settle, "lanekeeper.answer")).isEqualTo("accepted");
    assertThat(receive.getEndEpochNanos()).isLessThanOrEqualTo(process.getStartEpochNanos());
    assertThat(handlerSpanId).as("the handler's span").hasValue(process.getSpanId());
  }

  @Test
  void messageWithoutAContextBeginsATrace() throws InterruptedException {
    receive(sequenced("A", 1));
    assertThat(recorded.only("receive test").getParentSpanContext().isValid()).isFalse();
    assertThat(recorded.ended().stream().map(SpanData::getTraceId).distinct()).hasSize(1);
  }

  /** A resend after a crash carries another context. */
  @Test
  void traceContextDoesNotAffectDeduplication() {
    fixture.traced(traces);
    assertThat(fixture.process(sent(sequenced("A", 1)))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.process(sent(sequenced("A", 1)))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  /** A drained message has no delivery, but still belongs to its sender's trace. */
  @Test
  void heldMessageIsProcessedInItsOwnTrace() {
    fixture.traced(traces);
    fixture.process(sent(sequenced("A", 2)));
    String traceId = recorded.only("send test").getTraceId();
    fixture.process(sequenced("A", 1));
    fixture.drain("A");

    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(recorded.ended())
        .filteredOn(span -> span.getTraceId().equals(traceId))
        .extracting(span -> attribute(span, "lanekeeper.fate"))
        .containsExactly("null", "held", "applied");
  }

  @Test
  void eachFailedAttemptHasASpanWithItsError() {
    fixture.traced(traces);
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    assertThat(recorded.ended()).hasSize(ProcessingFixture.MAX_ATTEMPTS);
    assertThat(recorded.ended())
        .allMatch(span -> span.getStatus().getStatusCode() == StatusCode.ERROR);
    assertThat(attribute(recorded.ended().get(0), "error.type"))
        .isEqualTo("java.lang.IllegalStateException");
    assertThat(attribute(recorded.ended().get(2), "lanekeeper.fate")).isEqualTo("held");
  }

  @Test
  void eachMessageOfASharedTransactionKeepsItsSpan() {
    List<String> handlerTraces = new ArrayList<>();
    fixture.handlerDoes((_, _) -> {
      handlerTraces.add(Span.current().getSpanContext().getTraceId());
      return Optional.empty();
    });

    List<SpanData> spans = receiveTogether();

    List<String> senderTraces = named("send test").stream().map(SpanData::getTraceId).toList();
    assertThat(handlerTraces).containsExactly(senderTraces.get(1), senderTraces.get(0));
    assertThat(spans)
        .map(SpanData::getParentSpanId)
        .hasSameElementsAs(named("receive test").stream().map(SpanData::getSpanId).toList());
  }

  @Test
  void batchHandlerGetsOneSpanWithLinks() {
    fixture.useBatchHandler(
        (_, _) -> handlerSpanId.set(Span.current().getSpanContext().getSpanId()));

    List<SpanData> spans = receiveTogether();

    assertThat(spans).map(SpanData::getSpanId).containsExactly(handlerSpanId.get());
    assertThat(spans.get(0).getLinks())
        .map(link -> link.getSpanContext().getSpanId())
        .isEqualTo(named("send test").stream().map(SpanData::getSpanId).toList());
  }

  /** Returns the processing spans of two messages that have shared a transaction. */
  private List<SpanData> receiveTogether() {
    fixture.traced(traces);
    fixture.setMessagesPerTransaction(8);
    LaneScheduler lanes = lanes();
    Submission submission =
        lanes.submit(
            Stream.of("B", "A")
                .map(group -> sent(sequenced(group, 1)))
                .map(raw ->
                    lanes.envelope(raw, () -> true).traced(traces.received(raw, traces.now())))
                .toList());
    await().atMost(TIMEOUT).until(submission::hasEnded);
    assertThat(fixture.shared()).containsExactly(true);
    return named("process test");
  }

  private List<SpanData> named(String name) {
    return recorded.ended().stream().filter(span -> span.getName().equals(name)).toList();
  }

  @Test
  void nothingIsTracedWhenTracingIsOff() throws InterruptedException {
    receive(sequenced("A", 1), MessageTraces.OFF);
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(handlerSpanId).as("no span").hasValue("0000000000000000");
  }

  /** Records a send span and adds its context to the message, as the producer does. */
  private RawMessage sent(RawMessage message) {
    SendSpan span =
        SendSpan.begin(
            recorded.spans(),
            new TracedMessage(
                message.topic(),
                message.messageGroup(),
                Optional.empty(),
                Optional.empty(),
                message.body().length,
                message.properties()));
    span.end("id", null);
    return with(message, "traceparent", span.properties().getOrDefault("traceparent", ""));
  }

  private void receive(RawMessage message) throws InterruptedException {
    receive(message, traces);
  }

  private void receive(RawMessage message, MessageTraces messageTraces)
      throws InterruptedException {
    fixture.traced(messageTraces);
    fixture.handlerDoes((_, _) -> {
      handlerSpanId.set(Span.current().getSpanContext().getSpanId());
      return Optional.empty();
    });
    consumer.delivers(List.of(TestViews.view(message)));
    SimpleReceiver receiver = receiver(messageTraces);
    receiver.start(consumer.connection(() -> 1), 1, Duration.ZERO);
    await().atMost(TIMEOUT).until(() -> consumer.calls().contains("acknowledge handle-0"));
    receiver.stopReceiving();
    assertThat(receiver.close(TIMEOUT, TIMEOUT)).isTrue();
  }

  private LaneScheduler lanes() {
    return new LaneScheduler(
        ProcessingFixture.CONSUMER_GROUP,
        TestParts.STRICT_LANES,
        fixture.processing(),
        TestParts.withoutCrashes(System::nanoTime),
        threads,
        timer,
        timer::nanoTime,
        fatal::add);
  }

  private SimpleReceiver receiver(MessageTraces messageTraces) {
    return ScriptedReceiver.create(lanes(), timer, Listeners.of(), messageTraces, fatal::add);
  }
}
