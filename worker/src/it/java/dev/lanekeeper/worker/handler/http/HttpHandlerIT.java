package dev.lanekeeper.worker.handler.http;

import static dev.lanekeeper.testing.Messages.inGroup;
import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.with;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedSpans;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.operate.Explanation;
import dev.lanekeeper.worker.operate.GroupReport;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP handler against a real server, through the whole processing pipeline. */
class HttpHandlerIT {
  private static final String SECRET = "a secret of more than 24 bytes";
  private static final int RETRIED_STATUS = 403;
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);

  /** Long enough for a response on a busy machine. Tests of stalled endpoints wait this long. */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(3);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  private final Endpoint endpoint = new Endpoint();

  @BeforeEach
  void start() {
    fixture.useEffectHandler(handler(endpoint.url(), LONG_TIMEOUT, 100), OnUnknownEffect.AGAIN);
  }

  @AfterEach
  void close() {
    endpoint.close();
    fixture.close();
  }

  @Test
  void messageIsPostedAsACloudEvent() {
    RawMessage message = sequenced("A", 1);
    message = with(message, "traceparent", TRACE_PARENT);
    message = with(message, "tracestate", "vendor=1");
    message = with(message, "CE_subject", "an \"order\" 100%\r\nX-Evil: 1 é");
    message = with(message, "CE_time", "2026-11-30T10:00:00.5+01:00");
    assertThat(fixture.process(message)).isInstanceOf(Outcome.Applied.class);

    Endpoint.Request request = endpoint.requests().get(0);
    assertThat(request.uri()).hasToString("/hook?to=here");
    assertThat(request.body()).isEqualTo(new String(message.body(), UTF_8));
    assertThat(header(request, "Content-Type")).isEqualTo("application/json");
    assertThat(header(request, "ce-specversion")).isEqualTo("1.0");
    assertThat(header(request, "ce-id")).isEqualTo("1");
    assertThat(header(request, "ce-source")).isEqualTo("/test/A");
    assertThat(header(request, "ce-type")).isEqualTo("test.v1");
    assertThat(header(request, "ce-subject"))
        .isEqualTo("an%20%22order%22%20100%25%0D%0AX-Evil:%201%20%C3%A9");
    assertThat(header(request, "ce-time")).isEqualTo("2026-11-30T10:00:00.5+01:00");
    assertThat(header(request, "ce-sequence")).isEqualTo("1");
    assertThat(header(request, "ce-partitionkey")).isEqualTo("A");
    assertThat(header(request, "traceparent")).isEqualTo(TRACE_PARENT);
    assertThat(header(request, "tracestate")).isEqualTo("vendor=1");
    assertThat(request.headers()).doesNotContainKey("X-evil");
    String key = fixture.query("select idempotency_key from effect").get(0);
    assertThat(header(request, "Idempotency-Key")).isEqualTo('"' + key + '"');
    assertThat(fixture.query("select result from inbox")).containsExactly("effect 1");
  }

  @Test
  void everyAttributeIsPassedOn() {
    RawMessage message = with(sequenced("A", 1), "CE_dataschema", "https://example.com/v1");
    message = with(message, "CE_sequence", "001");
    message = with(message, "CE_region", "eu");
    message = with(message, "region", "a property of its own");
    message = with(message, "tenant", "7");
    fixture.process(message);

    Endpoint.Request request = endpoint.requests().get(0);
    assertThat(header(request, "ce-dataschema")).isEqualTo("https://example.com/v1");
    assertThat(header(request, "ce-sequence")).isEqualTo("001");
    assertThat(header(request, "ce-region")).isEqualTo("eu");
    assertThat(header(request, "ce-tenant")).isEqualTo("7");
    assertThat(request.headers()).doesNotContainKeys("Ce-contenttype", "Ce-datacontenttype");
  }

  @Test
  void propertyThatIsNoAttributeIsNotPassedOn() throws Exception {
    MessageBuilder event =
        new MessageBuilder("A", new DedupKey("/test/A", "1"), "test.v1")
            .property("CE_specversion", "1.0")
            .property("tenant7", "7")
            .property("tenant", "");
    for (String name : List.of("tenantId", "tenant-id", "tenant_id", "tenant" + "0".repeat(59))) {
      event.property(name, "7");
    }
    try (ConfiguredHandler handler = new ConfiguredHandler(endpoint)) {
      handler.post(event.build());
    }

    assertThat(endpoint.requests().get(0).headers().keySet())
        .filteredOn(name -> name.matches("(?i).*tenant.*"))
        .containsExactly("Ce-tenant7");
  }

  @Test
  void plainMessageHasOnlyItsKeysAsHeaders() {
    fixture.uses(RecordedStream.rules("--dedup-key key"));
    RawMessage message = inGroup("kö 7", RecordedStream.plain("p-1", "{}"));
    fixture.process(with(with(message, "tenant", "7"), "sequence", "001"));

    Endpoint.Request request = endpoint.requests().get(0);
    assertThat(request.headers().keySet())
        .filteredOn(name -> name.matches("(?i)ce-.*|.*tenant"))
        .containsExactlyInAnyOrder(
            "Ce-id", "Ce-partitionkey", "Ce-sequence", "Ce-source", "Ce-specversion", "Ce-type");
    assertThat(header(request, "ce-partitionkey")).isEqualTo("k%C3%B6%207");
    assertThat(header(request, "ce-sequence")).isEqualTo("1");
  }

  /** Otherwise a repeat would become a conflict as soon as the option is set. */
  @Test
  void contentTypeOptionChangesNoFingerprint() {
    fixture.uses(RecordedStream.rules("--dedup-key key"));
    RawMessage message = RecordedStream.plain("p-1", "{ 'b': 1, 'a': 2 }");
    fixture.process(inGroup("A", message));
    try (ConfiguredHandler typed =
        new ConfiguredHandler(endpoint, "--http-content-type=application/json")) {
      fixture.useEffectHandler(typed.handler(), OnUnknownEffect.AGAIN);
      fixture.process(inGroup("B", message));
    }

    assertThat(endpoint.requests())
        .extracting(request -> header(request, "Content-Type"))
        .containsExactly("application/octet-stream", "application/json");
    assertThat(fixture.query("select count(*) from inbox group by fingerprint"))
        .containsExactly("2");
  }

  /** A worker that is killed during the call leaves this claim, and the next one waits for it. */
  @Test
  void callIsClaimedFor65SecondsByDefault() throws Exception {
    List<String> seconds = new CopyOnWriteArrayList<>();
    endpoint.answers((server, exchange) -> {
      seconds.addAll(
          fixture.query(
              "select round(datediff(millisecond, changed_at, claimed_until) / 1000.0) from effect"));
      Endpoint.status(200).answer(server, exchange);
    });
    try (ConfiguredHandler byDefault = new ConfiguredHandler(endpoint)) {
      fixture.useEffectHandler(byDefault.handler(), OnUnknownEffect.AGAIN);
      fixture.process(sequenced("A", 1));
    }

    assertThat(seconds).containsExactly("65");
  }

  @Test
  void endpointGetsTheContextOfTheSpanThatCallsIt() {
    try (RecordedSpans recorded = new RecordedSpans()) {
      fixture.traced(new MessageTraces(recorded.spans(), ProcessingFixture.CONSUMER_GROUP));
      fixture.process(with(sequenced("A", 1), "traceparent", TRACE_PARENT));
      SpanData process = recorded.only("process test");
      assertThat(process.getTraceId()).isEqualTo(TRACE_PARENT.substring(3, 35));
      assertThat(header(endpoint.requests().get(0), "traceparent"))
          .startsWith("00-" + process.getTraceId() + "-" + process.getSpanId() + "-0");
    }
  }

  private static final String TRACE_PARENT =
      "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  @Test
  void requestIsSignedWithTheSecret() throws Exception {
    fixture.process(sequenced("A", 1));
    Endpoint.Request request = endpoint.requests().get(0);
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
    String signed =
        header(request, "webhook-id")
            + "."
            + header(request, "webhook-timestamp")
            + "."
            + request.body();
    assertThat(header(request, "webhook-signature"))
        .isEqualTo("v1," + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(UTF_8))));
    assertThat(header(request, "Idempotency-Key"))
        .isEqualTo('"' + header(request, "webhook-id") + '"');
  }

  @Test
  void lostResponseIsRetriedWithTheSameKey() {
    endpoint.answers(Endpoint.actAndDrop(), Endpoint.actAndDrop());
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(endpoint.requests()).hasSize(3);
    assertOneEffectEach(1);
    assertThat(fixture.failures())
        .containsExactly(FailureClassifier.Kind.FAILED, FailureClassifier.Kind.FAILED);
  }

  @Test
  void stalledRequestTimesOutAndIsRetriedWithTheSameKey() {
    fixture.useEffectHandler(handler(endpoint.url(), SHORT_TIMEOUT, 100), OnUnknownEffect.AGAIN);
    endpoint.answers(Endpoint.actAndStall());
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(endpoint.requests()).hasSize(2);
    assertOneEffectEach(1);
  }

  @Test
  void endpointDeduplicatesByIdempotencyKey() {
    endpoint.answers(Endpoint.actTwice());
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    assertOneEffectEach(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void successWithATruncatedBodyIsAccepted(boolean drop) {
    fixture.useEffectHandler(handler(endpoint.url(), SHORT_TIMEOUT, 100), OnUnknownEffect.AGAIN);
    endpoint.answers(Endpoint.stopInTheBody(drop));
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(endpoint.requests()).hasSize(1);
    assertThat(fixture.query("select result from inbox")).containsExactly("half an");
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void busyEndpointIsRetriedAfterItsDelayWithoutCostingAnAttempt(int status) {
    endpoint.answers(Endpoint.status(status, "Retry-After", "3"));
    TestDelivery run = TestDelivery.first();
    assertThat(fixture.process(sequenced("A", 1), run))
        .isInstanceOfSatisfying(
            Outcome.TryAgain.class,
            again -> assertThat(again.delay()).isEqualTo(Duration.ofSeconds(3)));
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select state from effect")).containsExactly("failed");
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.Applied.class);
    assertOneEffectEach(1);
  }

  @Test
  void requestStillInProgressIsRetriedWithoutCostingAttempts() {
    endpoint.answers(Endpoint.actAndDrop());
    for (int i = 0; i < 2 * ProcessingFixture.MAX_ATTEMPTS; i++) {
      endpoint.answers(Endpoint.status(409, "Retry-After", "0"));
    }
    endpoint.answers(Endpoint.status(409));
    TestDelivery run = TestDelivery.first();
    Outcome last = fixture.process(sequenced("A", 1), run);
    for (int i = 0; i <= 2 * ProcessingFixture.MAX_ATTEMPTS; i++) {
      last = fixture.process(sequenced("A", 1), run);
    }
    assertThat(last)
        .isInstanceOfSatisfying(
            Outcome.TryAgain.class,
            again -> assertThat(again.delay()).isEqualTo(Duration.ofSeconds(1)));
    assertThat(fixture.query("select state from effect")).containsExactly("unknown");
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select attempts from inbox")).containsExactly("2");
    assertOneEffectEach(1);
  }

  /** With Retry-After, these statuses mean that the endpoint did not handle the request. */
  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void endpointOutageParksNothingEvenUnderPolicyPark(int status) {
    fixture.useEffectHandler(handler(endpoint.url(), LONG_TIMEOUT, 100), OnUnknownEffect.PARK);
    for (int i = 0; i < 2 * ProcessingFixture.MAX_ATTEMPTS; i++) {
      endpoint.answers(Endpoint.status(status, "Retry-After", "0"));
    }
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.failures())
        .hasSize(2 * ProcessingFixture.MAX_ATTEMPTS)
        .containsOnly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select attempts from inbox")).containsExactly("1");
    assertOneEffectEach(1);
  }

  /** Envoy returns 503 if the endpoint resets the connection after the request was forwarded. */
  @Test
  void gateway503LeavesTheEffectUnknownAndCostsNoAttempt() {
    fixture.useEffectHandler(handler(endpoint.url(), LONG_TIMEOUT, 100), OnUnknownEffect.PARK);
    endpoint.answers(Endpoint.status(503));
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.UNKNOWN_EFFECT));
    assertThat(fixture.failures()).first().isEqualTo(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(endpoint.requests()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"500, PARK", "502, PARK", "504, PARK", "500, AUTO", "500, RECONCILE"})
  void serverErrorParksTheGroupUnlessTheEndpointIsIdempotent(int status, OnUnknownEffect policy) {
    fixture.useEffectHandler(handler(endpoint.url(), LONG_TIMEOUT, 100), policy);
    endpoint.answers(Endpoint.status(status));
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.UNKNOWN_EFFECT));
    assertThat(endpoint.requests()).hasSize(1);
  }

  /** The first call may have taken effect even if the endpoint is busy during the retry. */
  @Test
  void busyResponseToARetryLeavesTheEffectUnknown() {
    endpoint.answers(Endpoint.actAndDrop(), Endpoint.status(503, "Retry-After", "0"));
    TestDelivery run = TestDelivery.first();
    fixture.process(sequenced("A", 1), run);
    fixture.process(sequenced("A", 1), run);
    assertThat(fixture.query("select state from effect")).containsExactly("unknown");
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.Applied.class);
    assertOneEffectEach(1);
  }

  @ParameterizedTest
  @CsvSource({
    "408, failed",
    "425, failed",
    "500, unknown",
    "502, unknown",
    "504, unknown",
    "302, unknown",
    "303, unknown"
  })
  void otherFailuresAreCountedAndRetryAfterIsHonoured(int status, String state) {
    endpoint.answers(Endpoint.status(status, "Retry-After", "2"));
    assertThat(fixture.process(sequenced("A", 1)))
        .isInstanceOfSatisfying(
            Outcome.TryAgain.class,
            again -> assertThat(again.delay()).isEqualTo(Duration.ofSeconds(2)));
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.FAILED);
    assertThat(fixture.query("select state from effect")).containsExactly(state);
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 401, 404, 422})
  void otherRefusalsRejectTheMessage(int status) {
    endpoint.answers(Endpoint.status(status));
    assertThat(fixture.process(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.REJECTED));
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("/hook answered " + status + ": no")
        .doesNotContain("to=here");
  }

  @Test
  void chosenStatusUsesAllAttemptsAndQualifiesForAutomaticRedrives() {
    for (int attempt = 0; attempt < ProcessingFixture.MAX_ATTEMPTS; attempt++) {
      endpoint.answers(Endpoint.status(RETRIED_STATUS));
    }

    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(endpoint.requests()).hasSize(ProcessingFixture.MAX_ATTEMPTS);
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 404})
  void refusalOfAGatewayIsExplainedWithARedrive(int status) {
    endpoint.answers(Endpoint.status(status));
    fixture.process(sequenced("A", 1));

    assertThat(explanation("A"))
        .contains("groups redrive", "--http-retry-statuses " + status)
        .doesNotContain("never succeed", "--http-content-type");
  }

  @Test
  void refusedContentTypeIsExplainedWithItsOption() {
    endpoint.answers(Endpoint.status(415));
    fixture.process(sequenced("A", 1));

    assertThat(explanation("A"))
        .contains("--http-content-type application/json", "groups redrive", "groups skip-head")
        .doesNotContain("gateway");
  }

  @Test
  void indentedResponseShowsItsReasonInTheLogAndTheExplanation() {
    endpoint.answers(Endpoint.text(422, "{\r\n  \"code\": 7,\n\n\t\"error\": \"no stock\"\n}\n"));
    fixture.observe(ProcessEvents.withoutMetrics());
    String error = "/hook answered 422: { \"code\": 7, \"error\": \"no stock\" }";

    try (RecordedWarnings log = new RecordedWarnings("dev.lanekeeper.events")) {
      fixture.process(sequenced("A", 1));
      assertThat(log.lines()).anySatisfy(line -> assertThat(line).contains(error));
    }
    assertThat(explanation("A")).contains(error);
  }

  @Test
  void textResponseKeepsItsLinesSoThatItsFirstOneIsTheCause() {
    endpoint.answers(Endpoint.text(422, "no such account\ncustomer: Ada"));
    fixture.process(sequenced("A", 1));

    assertThat(fixture.query("select last_error from held_message"))
        .singleElement()
        .asString()
        .contains("answered 422: no such account\ncustomer: Ada");
  }

  @Test
  void indentedResultIsStoredUnchanged() {
    endpoint.answers(Endpoint.text(200, "{\n  \"receipt\": 7\n}\n"));
    fixture.process(sequenced("A", 1));

    assertThat(fixture.query("select result from inbox"))
        .containsExactly("{\n  \"receipt\": 7\n}\n");
  }

  private String explanation(String group) {
    return Explanation.of(
        new GroupReport(fixture.database().jdbi()).show(ProcessingFixture.key(group)).orElseThrow(),
        CommandHints.PLAIN);
  }

  @Test
  void retryAfterMayBeADate() {
    endpoint.answers(Endpoint.status(503, "Retry-After", "Wed, 21 Oct 2015 07:28:00 GMT"));
    assertThat(fixture.process(sequenced("A", 1)))
        .isInstanceOfSatisfying(
            Outcome.TryAgain.class,
            again -> assertThat(again.delay()).isEqualTo(Duration.ofMillis(10)));
  }

  @Test
  void bodyIsKeptUpToTheLimit() {
    fixture.useEffectHandler(handler(endpoint.url(), LONG_TIMEOUT, 4), OnUnknownEffect.AGAIN);
    fixture.process(sequenced("A", 1));
    assertThat(fixture.query("select result from inbox")).containsExactly("effe");
  }

  @Test
  void redirectIsFollowedOnlyOnTheSameHost() throws Exception {
    endpoint.answers(Endpoint.status(307, "Location", "/moved"));
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(endpoint.requests().get(1).uri()).hasToString("/moved");
    assertOneEffectEach(1);
    try (Endpoint other = new Endpoint()) {
      endpoint.answers(Endpoint.status(308, "Location", other.url().toString()));
      assertThat(fixture.process(sequenced("A", 2)))
          .isInstanceOfSatisfying(
              Outcome.TryAgain.class,
              again -> assertThat(again.cause()).hasMessageContaining("only the host of"));
      assertThat(other.requests()).isEmpty();
    }
  }

  @Test
  void redirectWithoutALocationIsNotFollowed() {
    endpoint.answers(Endpoint.status(307));
    assertThat(fixture.process(sequenced("A", 1)))
        .isInstanceOfSatisfying(
            Outcome.TryAgain.class,
            again ->
                assertThat(again.cause())
                    .hasMessageContaining("a redirect without a" + " location"));
    assertThat(endpoint.requests()).hasSize(1);
  }

  @Test
  void numberOfRedirectsIsLimited() {
    Endpoint.Behaviour moved = Endpoint.status(307, "Location", "/moved");
    endpoint.answers(moved, moved, moved, moved);
    assertThat(fixture.process(sequenced("A", 1)))
        .isInstanceOfSatisfying(
            Outcome.TryAgain.class,
            again -> assertThat(again.cause()).hasMessageContaining("after 3 redirects"));
    assertThat(endpoint.requests()).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://127.0.0.1/",
        "http://localhost/",
        "http://127.0.0.1:1/",
        "//127.0.0.2/",
        "http://10.0.0.1/",
        "http://169.254.169.254/latest/meta-data/"
      })
  void redirectToAnotherNameSchemeOrPortIsNotFollowed(String location) {
    endpoint.answers(Endpoint.status(308, "Location", location));
    assertThat(fixture.process(sequenced("A", 1)))
        .isInstanceOfSatisfying(
            Outcome.TryAgain.class,
            again -> assertThat(again.cause()).hasMessageContaining("only the host of"));
  }

  @Test
  void unreachableEndpointIsAnEnvironmentFailure() {
    endpoint.close();
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select state from effect")).containsExactly("failed");
  }

  @Test
  void policyParkDoesNotRetryALostResponse() {
    fixture.useEffectHandler(handler(endpoint.url(), LONG_TIMEOUT, 100), OnUnknownEffect.PARK);
    endpoint.answers(Endpoint.actAndDrop());
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.UNKNOWN_EFFECT));
    assertThat(endpoint.requests()).hasSize(1);
  }

  @Test
  void redeliveredMessageIsNotPostedAgain() {
    fixture.process(sequenced("A", 1));
    fixture.processWithRetries(redelivered(sequenced("A", 1), 2));
    assertThat(endpoint.requests()).hasSize(1);
  }

  private void assertOneEffectEach(int messages) {
    assertThat(endpoint.effects())
        .hasSize(messages)
        .containsExactlyInAnyOrderElementsOf(
            fixture.query("select '\"' || idempotency_key || '\"' from effect"));
    assertThat(fixture.query("select distinct state from effect")).isEqualTo(List.of("done"));
  }

  private static String header(Endpoint.Request request, String name) {
    return String.valueOf(request.headers().getFirst(name));
  }

  private static EffectHandler handler(URI url, Duration timeout, int resultLimit) {
    return (EffectHandler)
        new HttpProvider(
                Set.of(),
                () ->
                    new HttpSettings(
                        url,
                        timeout,
                        timeout,
                        resultLimit,
                        Set.of(RETRIED_STATUS),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Signature.of(SECRET)),
                        true))
            .create();
  }
}
