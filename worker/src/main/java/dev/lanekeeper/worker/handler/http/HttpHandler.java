package dev.lanekeeper.worker.handler.http;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.core.process.effect.CallTimeouts;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;

/**
 * Posts each message to an endpoint, with an {@code Idempotency-Key}. Only the user knows whether
 * the endpoint honors it, so {@code on-unknown-effect} decides whether a request is repeated.
 * {@link EndpointResponse} interprets the responses. Thread-safe.
 */
public final class HttpHandler implements EffectHandler, AutoCloseable {
  private static final int MAX_REDIRECTS = 3;

  private final HttpSettings settings;
  private final LongSupplier nanoTime;
  private final Supplier<Instant> wallClock;
  private final EventRequest requests;
  private final AddressPolicy addressPolicy;
  private final HttpTransport transport;

  /**
   * Creates the handler.
   *
   * @param addressPolicy decides which addresses may be called
   * @param nanoTime a monotonic clock, in nanoseconds
   * @param wallClock the clock for times that are exchanged with the endpoint
   * @throws ProgramException when the endpoint may not be called
   */
  HttpHandler(
      HttpSettings settings,
      AddressPolicy addressPolicy,
      LongSupplier nanoTime,
      Supplier<Instant> wallClock) {
    this.settings = settings;
    this.nanoTime = nanoTime;
    this.wallClock = wallClock;
    this.requests =
        new EventRequest(new ContentTypes(settings.contentType()), settings.signature(), wallClock);
    this.addressPolicy = addressPolicy;
    addressPolicy.requireAllowedAtStart(settings.url());
    // No HTTP proxy is used, so requests go to the address that addressPolicy has checked.
    this.transport = new HttpTransport(effectiveConnectTimeout(settings));
  }

  /** Returns the connect timeout, limited to the response timeout. */
  private static Duration effectiveConnectTimeout(HttpSettings settings) {
    Duration connect = settings.connectTimeout();
    Duration response = settings.responseTimeout();
    return connect.compareTo(response) < 0 ? connect : response;
  }

  @Override
  public Optional<String> call(Message message, IdempotencyKey key) throws InterruptedException {
    long deadline = nanoTime.getAsLong() + settings.responseTimeout().toNanos();
    SecretHeaders secrets = currentHeaders();
    URI target = settings.url();
    for (int redirects = 0; ; redirects++) {
      addressPolicy.requireAllowed(target);
      Duration remaining = Duration.ofNanos(deadline - nanoTime.getAsLong());
      if (remaining.isNegative() || remaining.isZero()) {
        throw deadlineExceeded(redirects);
      }
      EndpointResponse response =
          send(target, requests.of(target, message, key), secrets, message.body(), remaining);
      if (!response.isRedirect()) {
        return response.result(settings.retriedStatuses());
      }
      if (redirects == MAX_REDIRECTS) {
        throw new TryAgainException(response + ", after " + redirects + " redirects", null, null);
      }
      target = response.redirectTarget();
    }
  }

  /**
   * Reads the headers file for each call, so that a new token needs no restart. The file can be
   * unusable while it is replaced, which must not cost the message an attempt.
   */
  private SecretHeaders currentHeaders() {
    try {
      return settings.headersFile().map(HeadersFile::read).orElse(SecretHeaders.NONE);
    } catch (ProgramException unusable) {
      throw new EnvironmentException(unusable.getMessage());
    }
  }

  /**
   * Returns the exception for a call whose time ran out before a request was sent. The cause is
   * either slow redirects or a slow DNS lookup, which has no timeout of its own.
   */
  private TryAgainException deadlineExceeded(int redirects) {
    String host = settings.url().getHost();
    Duration limit = settings.responseTimeout();
    return redirects == 0
        ? new EnvironmentException(host + " was not looked up within " + DurationText.of(limit))
        : new TryAgainException(
            host + " redirected for longer than " + DurationText.of(limit), null, null);
  }

  private EndpointResponse send(
      URI target, HttpRequest request, SecretHeaders secrets, byte[] body, Duration remaining)
      throws InterruptedException {
    secrets.addTo(request);
    Exchange exchange = new Exchange(settings.resultLimit());
    transport.send(request, body, exchange);
    try {
      HttpResponse head = exchange.head(remaining);
      ResponseBody responseBody = exchange.body(settings.responseTimeout());
      return new EndpointResponse(target, head, responseBody, secrets, wallClock);
    } catch (TimeoutException timeout) {
      throw failure(exchange, " within " + DurationText.of(settings.responseTimeout()), timeout);
    } catch (ExecutionException failure) {
      Throwable cause = requireNonNull(failure.getCause());
      throw failure(exchange, ": " + cause, cause);
    } finally {
      exchange.disconnect();
    }
  }

  private RuntimeException failure(Exchange exchange, String detail, Throwable cause) {
    String host = settings.url().getHost();
    // A timeout as the cause would make the worker doubt that the request was not sent.
    return exchange.cancelIfUnsent()
        ? new EnvironmentException(
            host + " cannot be reached" + detail,
            null,
            CallTimeouts.mayFollowRequest(cause) ? null : cause)
        : new UnknownOutcomeException(host + " did not answer" + detail, null, cause);
  }

  /**
   * Returns the maximum duration of a call: the response timeout applies once to the headers and
   * once to the body.
   */
  @Override
  public Duration longestCall(Message message) {
    return settings.responseTimeout().multipliedBy(2);
  }

  @Override
  public void close() {
    transport.close();
  }
}
