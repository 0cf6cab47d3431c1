package dev.lanekeeper.worker.handler.http;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.FullBacklog;
import dev.lanekeeper.testing.IdleCloser;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.SlowResponseServer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every exchange ends, whatever the server does. */
@Timeout(30)
class HttpTimeoutsIT {
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);

  /** Long enough to receive the response headers on a busy machine. */
  private static final Duration HEADER_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration LONG_TIMEOUT = Duration.ofMinutes(5);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @AfterEach
  void close() {
    fixture.close();
  }

  /** Without a connection there can be no effect, whichever timeout expires first. */
  @ParameterizedTest
  @CsvSource({"PT0.5S, PT5M", "PT5M, PT0.5S"})
  void connectionThatIsNotAcceptedTimesOut(Duration connectTimeout, Duration responseTimeout)
      throws Exception {
    try (FullBacklog server = new FullBacklog()) {
      useHandler(server.url(), connectTimeout, responseTimeout, System::nanoTime);
      assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    }
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select state from effect")).containsExactly("failed");
  }

  /** The request is sent only after the handshake, so it had no effect. */
  @Test
  void stalledTlsHandshakeIsAConnectionFailure() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      URI url = URI.create("https://127.0.0.1:" + silent.getLocalPort() + "/");
      useHandler(url, SHORT_TIMEOUT, LONG_TIMEOUT, System::nanoTime);
      assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    }
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select state from effect")).containsExactly("failed");
  }

  /** The body never ends, but each byte arrives before a read timeout could expire. */
  @Test
  void slowBodyIsTruncatedAtTheTimeout() throws Exception {
    try (SlowResponseServer server =
        new SlowResponseServer("HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n")) {
      useHandler(server.url(), LONG_TIMEOUT, HEADER_TIMEOUT, System::nanoTime);
      assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
      await().until(() -> !server.isInUse());
    }
    assertThat(fixture.query("select result from inbox").get(0))
        .startsWith(".")
        .hasSizeLessThan(1_000);
  }

  /** Uses 100 concurrent requests, so that some get a response while they are still being sent. */
  @Test
  void noConnectionOutlivesItsExchange() throws Exception {
    ExecutorService callers = Executors.newFixedThreadPool(100);
    try (SlowResponseServer server =
            new SlowResponseServer("HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n");
        HttpHandler handler =
            handler(server.url(), LONG_TIMEOUT, HEADER_TIMEOUT, System::nanoTime)) {
      Message message = new MessageBuilder("A", new DedupKey("/test/A", "1"), "test.v1").build();
      callers.invokeAll(
          Collections.nCopies(100, () -> handler.call(message, new IdempotencyKey("1"))));
      assertThat(server.requests()).isEqualTo(100);
      await().until(() -> !server.isInUse());
    } finally {
      callers.shutdownNow();
    }
  }

  @Test
  void slowHeadersTimeOutAndLeaveTheEffectUnknown() throws Exception {
    try (SlowResponseServer server = new SlowResponseServer("HTTP/1.1 200 OK\r\nX-Drip: ")) {
      useHandler(server.url(), LONG_TIMEOUT, SHORT_TIMEOUT, System::nanoTime);
      assertThat(fixture.process(sequenced("A", 1)))
          .isInstanceOfSatisfying(
              Outcome.TryAgain.class,
              again -> assertThat(again.cause()).hasMessageContaining("did not answer within"));
    }
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.FAILED);
    assertThat(fixture.query("select state from effect")).containsExactly("unknown");
  }

  /** Reading the redirect's body uses up the timeout, which leaves no time to follow it. */
  @Test
  void slowRedirectIsNotFollowed() throws Exception {
    try (SlowResponseServer server =
        new SlowResponseServer(
            "HTTP/1.1 307 Moved\r\nLocation: /a\r\nContent-Length: 1000000\r\n\r\n")) {
      useHandler(server.url(), LONG_TIMEOUT, HEADER_TIMEOUT, System::nanoTime);
      assertThat(fixture.process(sequenced("A", 1)))
          .isInstanceOfSatisfying(
              Outcome.TryAgain.class,
              again -> assertThat(again.cause()).hasMessageContaining("redirected for longer"));
      assertThat(server.requests()).isEqualTo(1);
    }
    assertThat(fixture.query("select state from effect")).containsExactly("failed");
  }

  /** DNS lookups have no timeout of their own. */
  @Test
  void nothingIsSentAfterASlowDnsLookup() {
    AtomicLong now = new AtomicLong();
    try (Endpoint endpoint = new Endpoint()) {
      HttpSettings settings = settings(endpoint.url(), LONG_TIMEOUT, LONG_TIMEOUT);
      AddressPolicy.Resolver slow =
          host -> {
            now.addAndGet(LONG_TIMEOUT.toNanos());
            return InetAddress.getAllByName(host);
          };
      fixture.useEffectHandler(
          new HttpHandler(settings, new AddressPolicy(true, slow), now::get, Instant::now),
          OnUnknownEffect.AGAIN);
      assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
      assertThat(endpoint.requests()).isEmpty();
    }
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select state from effect")).containsExactly("failed");
  }

  /** No outcome is unknown, so the PARK policy parks nothing. */
  @Test
  void endpointThatClosesIdleConnectionsGetsEachMessageOnce() throws Exception {
    try (IdleCloser server = new IdleCloser()) {
      fixture.useEffectHandler(
          handler(server.url(), LONG_TIMEOUT, LONG_TIMEOUT, System::nanoTime),
          OnUnknownEffect.PARK);
      for (int sequence = 1; sequence <= 3; sequence++) {
        assertThat(fixture.process(sequenced("A", sequence))).isInstanceOf(Outcome.Applied.class);
      }
      assertThat(server.requests()).isEqualTo(3);
    }
    assertThat(fixture.failures()).isEmpty();
  }

  /** The claim on the effect lasts longer than {@code longestCall}. */
  @Test
  void noExchangeTakesLongerThanItsClaim() {
    HttpHandler handler =
        handler(URI.create("http://127.0.0.1/"), LONG_TIMEOUT, SHORT_TIMEOUT, System::nanoTime);
    Message message = new MessageBuilder("A", new DedupKey("/test/A", "1"), "test.v1").build();
    assertThat(handler.longestCall(message)).isEqualTo(SHORT_TIMEOUT.multipliedBy(2));
  }

  private void useHandler(
      URI url, Duration connectTimeout, Duration responseTimeout, LongSupplier nanoTime) {
    fixture.useEffectHandler(
        handler(url, connectTimeout, responseTimeout, nanoTime), OnUnknownEffect.AGAIN);
  }

  private static HttpHandler handler(
      URI url, Duration connectTimeout, Duration responseTimeout, LongSupplier nanoTime) {
    return new HttpHandler(
        settings(url, connectTimeout, responseTimeout),
        new AddressPolicy(true, InetAddress::getAllByName),
        nanoTime,
        Instant::now);
  }

  private static HttpSettings settings(URI url, Duration connectTimeout, Duration responseTimeout) {
    return new HttpSettings(
        url,
        connectTimeout,
        responseTimeout,
        1_000_000,
        Set.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        true);
  }
}
