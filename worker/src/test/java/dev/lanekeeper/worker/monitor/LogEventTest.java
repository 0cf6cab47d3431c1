package dev.lanekeeper.worker.monitor;

import static dev.lanekeeper.testing.Messages.inGroup;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.with;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.ProcessListener;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.telemetry.Activity;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import dev.lanekeeper.core.trace.DeliveryTrace;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.testing.RecordedSpans;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.testing.TestEvents;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the structured log output. */
class LogEventTest {
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
  private final ListAppender<ILoggingEvent> written = new ListAppender<>();
  private final EventJsonEncoder encoder =
      new EventJsonEncoder(Map.of("topic", "ledger", "consumer_group", "worker"));
  private final OutageLog outageLog = new OutageLog();
  private final ProcessEvents log = ProcessEvents.withoutMetrics();

  @BeforeEach
  void listen() {
    written.start();
    logger.addAppender(written);
    encoder.start();
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(written);
    MDC.clear();
  }

  @Test
  void messageThatWasGivenUpIsDescribedInFields() {
    String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    log.givenUp(
        decoded(
            with(sequenced("A \"7\"\n", 3), "traceparent", "00-" + trace + "-00f067aa0ba902b7-01")),
        Fate.HELD,
        Reason.ATTEMPTS,
        3,
        "no such article");

    JsonNode line = onlyLine();
    assertThat(line.path("event").asString()).isEqualTo("given_up");
    assertThat(line.path("level").asString()).isEqualTo("WARN");
    assertThat(line.path("topic").asString()).isEqualTo("test");
    assertThat(line.path("consumer_group").asString()).isEqualTo("worker");
    assertThat(line.path("message_group").asString()).isEqualTo("A \"7\"\n");
    assertThat(line.path("source").asString()).isEqualTo("/test/A \"7\"\n");
    assertThat(line.path("event_id").asString()).isEqualTo("3");
    assertThat(line.path("sequence").asString()).isEqualTo("3");
    assertThat(line.path("delivery_attempt").asInt()).isEqualTo(1);
    assertThat(line.path("attempt").asInt()).isEqualTo(3);
    assertThat(line.path("fate").asString()).isEqualTo("held");
    assertThat(line.path("error_code").asString()).isEqualTo("attempts");
    assertThat(line.path("trace_id").asString()).isEqualTo(trace);
    assertThat(line.path("formattedMessage").asString())
        .startsWith("held (attempts): no such article: topic=test");
  }

  @Test
  void settingsAreNamedAsTheUserSpellsThem() {
    ProcessEvents embedded =
        new ProcessEvents(
            new SimpleMeterRegistry(),
            name -> "lanekeeper." + name.key(),
            new Activity(System::nanoTime));
    embedded.groupFull(new GroupKey("tests", "test", "A"));
    embedded.givenUp(
        decoded(sequenced("A", 1)),
        Fate.HELD,
        Reason.REJECTED,
        1,
        "tool --mode failed" + StoredAdvice.DEDUP_KEY_CHANGED);

    assertThat(written.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .satisfiesExactly(
            full -> assertThat(full).contains("lanekeeper.max-held"),
            givenUp ->
                assertThat(givenUp).contains("tool --mode failed. If lanekeeper.dedup-key was"));
  }

  @Test
  void groupIsLoggedOnceEachTimeThatItFills() {
    GroupKey group = new GroupKey("tests", "test", "A");
    log.groupFull(group);
    log.settled(sequenced("B", 1), 1, new Outcome.Applied(false));
    log.settled(sequenced("A", 1), 0, new Outcome.Duplicate(Optional.empty()));
    log.groupFull(group);
    assertThat(written.list).hasSize(1);

    log.settled(sequenced("A", 1), 1, new Outcome.Applied(false));
    log.groupFull(group);

    assertThat(written.list).hasSize(2);
  }

  @Test
  void equalStackTracesAreLoggedOnce() {
    for (String group : List.of("A", "B")) {
      String error = ErrorText.of(new IllegalStateException(group, new IOException("disk full")));
      log.givenUp(decoded(sequenced(group, 1)), Fate.HELD, Reason.ATTEMPTS, 3, error);
    }

    assertThat(written.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .filteredOn(line -> line.contains("LogEventTest.java"))
        .singleElement()
        .asString()
        .contains("caused by disk full", "caused by java.io.IOException");
  }

  @Test
  void failedReceivesAreLoggedOnceAMinuteWithTheirCause() {
    AtomicLong now = new AtomicLong();
    BrokerEvents receiveLog = TestEvents.broker(new SimpleMeterRegistry(), now::get);

    for (int second = 0; second <= 60; second++) {
      now.set(Duration.ofSeconds(second).toNanos());
      receiveLog.receiveFailed(new IllegalStateException(new IOException("reset")));
    }

    assertThat(written.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "1 receive call failed; retrying: java.io.IOException: reset",
            "60 receive calls failed; retrying: java.io.IOException: reset");
  }

  @Test
  void outageMessageIncludesTheCause() {
    outageLog.began(
        CircuitBreaker.Side.RECEIVING,
        Duration.ofSeconds(12),
        new IllegalStateException("the proxy is shutting down"));
    assertThat(onlyLine().path("formattedMessage").asString())
        .endsWith(" (the proxy is shutting down)");
  }

  @Test
  void rejectionIsLoggedOnceWithTheHandlersMessage() {
    log.givenUp(
        decoded(sequenced("A", 3)),
        Fate.REJECTED,
        Reason.REJECTED,
        1,
        ErrorText.of(new RejectedMessageException("the amount is negative")));
    assertThat(onlyLine().path("formattedMessage").asString())
        .startsWith("rejected: the amount is negative: topic=test");
  }

  @Test
  @SuppressWarnings("try") // The scope only makes the span current.
  void lineWithinASpanNamesItsTraceOnce() {
    try (RecordedSpans recorded = new RecordedSpans()) {
      MessageTraces traces = new MessageTraces(recorded.spans(), "tests");
      Span span = traces.process(sequenced("A", 3), DeliveryTrace.NONE);
      try (Scope ignored = span.makeCurrent()) {
        log.givenUp(
            decoded(
                with(
                    sequenced("A", 3),
                    "traceparent",
                    "00-" + "ab".repeat(16) + "-00f067aa0ba902b7-01")),
            Fate.HELD,
            Reason.ATTEMPTS,
            3,
            "no such article");
      }
      span.end();
      assertThat(written.list.get(0).getKeyValuePairs())
          .filteredOn(pair -> pair.key.equals("trace_id"))
          .hasSize(1);
      assertThat(onlyLine().path("trace_id").asString())
          .isEqualTo(recorded.only("process test").getTraceId());
    }
  }

  @Test
  void messagesWithoutAGroupAreWarnedAboutOnce() {
    Decoder decoder =
        new Decoder("tests", ConsumerRules.DEFAULT.with(Rule.GROUP_KEY, "message").keys());
    for (int i = 1; i <= 3; i++) {
      log.settled(decoder.grouped(inGroup("", sequenced("A", i))), 1, new Outcome.Applied(false));
    }

    assertThat(onlyLine().path("event").asString()).isEqualTo("ungrouped");
    assertThat(onlyLine().path("formattedMessage").asString()).contains("--group-key");
  }

  @Test
  void eventsThatAreSentTwiceAreLoggedOnceAMinuteAndAllCounted() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    Listeners<ProcessListener> listeners = Listeners.of(TestEvents.process(registry));
    Decoder decoder = new Decoder("tests", KeyRules.DEFAULT);
    for (int i = 1; i <= 3; i++) {
      Message message = decoder.decode(sequenced("A", i)).message();
      listeners.notifyListeners(listener -> listener.resent(message));
    }

    assertThat(onlyLine().path("event").asString()).isEqualTo("resent");
    assertThat(onlyLine().path("event_id").asString()).isEqualTo("1");
    assertThat(registry.get("lanekeeper.resent").counter().count()).isEqualTo(3);
  }

  @Test
  void reorderedMessagesAreLoggedOnceAMinuteAndAllCounted() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    Listeners<ProcessListener> listeners = Listeners.of(TestEvents.process(registry));
    Message message = new Decoder("tests", KeyRules.DEFAULT).decode(sequenced("A", 1)).message();

    for (int i = 0; i < 2; i++) {
      listeners.notifyListeners(listener -> listener.reordered(message, "it is late"));
    }

    assertThat(onlyLine().path("event").asString()).isEqualTo("reordered");
    assertThat(registry.get("lanekeeper.reordered").counter().count()).isEqualTo(2);
  }

  @Test
  void groupStateChangeIsLoggedOnce() {
    log.groupChanged(
        new GroupKey("tests", "orders", "A"),
        GroupState.OPEN,
        GroupState.PARKED,
        Optional.of("rejected"));
    JsonNode line = onlyLine();
    assertThat(line.path("event").asString()).isEqualTo("group_changed");
    assertThat(line.path("consumer_group").asString()).isEqualTo("tests");
    assertThat(line.path("state_before").asString()).isEqualTo("open");
    assertThat(line.path("state").asString()).isEqualTo("parked");
    assertThat(line.path("error_code").asString()).isEqualTo("rejected");
  }

  @Test
  void outageIsOneLineAtItsStartAndOneAtItsEnd() {
    long[] now = {0};
    CircuitBreaker outage =
        new CircuitBreaker(
            CircuitBreaker.Side.RECEIVING,
            new Gate(),
            Duration.ofSeconds(10),
            () -> now[0],
            outageLog);
    for (int second = 0; second < 600; second++) {
      now[0] = Duration.ofSeconds(second).toNanos();
      outage.failed(new IllegalStateException("nobody listens\nat all"));
    }
    outage.succeeded();
    assertThat(written.list)
        .extracting(this::event)
        .containsExactly("outage_began", "outage_ended");
    JsonNode end = json(written.list.get(1));
    assertThat(end.path("side").asString()).isEqualTo("receiving");
    assertThat(end.path("seconds").asInt()).isEqualTo(599);
  }

  @Test
  void messagesWithAndWithoutAGroupAreReportedOnce() {
    ProcessListener events = TestEvents.process(new SimpleMeterRegistry());
    events.settled(RecordedStream.plain("", "{}"), 1, new Outcome.Applied(false));
    written.list.clear();

    events.settled(sequenced("A", 1), 1, new Outcome.Applied(false));
    events.settled(sequenced("A", 2), 1, new Outcome.Applied(false));

    assertThat(onlyLine().path("event").asString()).isEqualTo("mixed_groups");
  }

  @Test
  void duplicatesThatDifferAreLoggedOnceAMinuteAndAllCounted() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    ProcessListener events = TestEvents.process(registry);
    Message message = new Decoder("tests", KeyRules.DEFAULT).decode(sequenced("A", 1)).message();

    events.duplicateDiffers(message, "the bodies differ at /step");
    events.duplicateDiffers(message, "the bodies differ at /step");

    assertThat(onlyLine().path("formattedMessage").asString()).contains("/step", "--dedup-key");
    assertThat(registry.get("lanekeeper.differing.duplicates").counter().count()).isEqualTo(2);
  }

  @Test
  void failureLinesHaveTheIdOfAnEventThatIsNoCloudEvent() {
    DecodedMessage message =
        new Decoder("tests", ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, "json:/id").keys())
            .decode(RecordedStream.plain("A", "{\"id\": \"p-1\"}"));
    Exception failure = new IllegalStateException("no such article");

    log.givenUp(message, Fate.HELD, Reason.ATTEMPTS, 3, ErrorText.of(failure));
    log.connectionLost(message, failure);
    log.waitsForLock(message, failure);
    log.handlerHangs(message, failure);

    assertThat(written.list)
        .hasSize(5)
        .allSatisfy(line -> {
          assertThat(json(line).path("event_id").asString()).isEqualTo("p-1");
          assertThat(line.getFormattedMessage()).contains("event_id=p-1");
        });
  }

  @Test
  void failureLineKeepsTheIdOfACloudEventWithAnyDedupKey() {
    DecodedMessage message =
        new Decoder("tests", ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, "message-id").keys())
            .decode(sequenced("A", 3));

    log.givenUp(message, Fate.HELD, Reason.ATTEMPTS, 3, "no such article");

    assertThat(onlyLine().path("event_id").asString()).isEqualTo("3");
  }

  @ParameterizedTest
  @CsvSource({"1, message_group=A event_id=1", "2, message_group=c-7 event_id=p-1"})
  void plainLineHasTheIdsOfABatchHandlerUnlessTheWorkerKnowsThem(int count, String ids)
      throws Exception {
    LoggerContext context = new LoggerContext();
    new LogSetup().configure(context);
    var stderr =
        (OutputStreamAppender<ILoggingEvent>)
            context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders().next();

    new MessageLogContext()
        .interceptBatch(
            Collections.nCopies(count, decoded(sequenced("A", 1)).message()),
            () -> {
              MDC.put("message_group", "c-7");
              MDC.put("event_id", "p-1");
              logger.warn("booked");

              assertThat(stderr.getEncoder().encode(written.list.get(0)))
                  .asString(UTF_8)
                  .contains("booked " + ids);
            });
  }

  @ParameterizedTest
  @CsvSource({"level, WARN", "topic, test", "consumer_group, worker", "event_id, 1"})
  void fieldOfAHandlerDoesNotHideOurs(String name, String ours) throws Exception {
    new MessageLogContext()
        .intercept(
            decoded(sequenced("A", 1)).message(),
            () -> {
              MDC.put(name, "gold");
              logger.warn("a line of the handler");

              assertThat(onlyLine().path(name).asString()).isEqualTo(ours);
              assertThat(onlyLine().path("app_" + name).asString()).isEqualTo("gold");
            });
  }

  @Test
  void doubtfulEffectIsLoggedOnce() {
    for (String group : List.of("A", "B")) {
      log.effectDoubtful(decoded(sequenced(group, 1)).message(), new EnvironmentException("down"));
    }

    assertThat(onlyLine().path("event").asString()).isEqualTo("effect_doubtful");
    assertThat(onlyLine().path("formattedMessage").asString())
        .contains("EnvironmentException", "UnknownOutcomeException");
  }

  private static DecodedMessage decoded(RawMessage raw) {
    return new Decoder("tests", KeyRules.DEFAULT).decode(raw);
  }

  private String event(ILoggingEvent line) {
    return json(line).path("event").asString();
  }

  private JsonNode onlyLine() {
    assertThat(written.list).hasSize(1);
    return json(written.list.get(0));
  }

  private JsonNode json(ILoggingEvent event) {
    String line = new String(encoder.encode(event), UTF_8);
    assertThat(line).endsWith("}\n").containsOnlyOnce("\n");
    return JsonMapper.shared().readTree(line);
  }
}
