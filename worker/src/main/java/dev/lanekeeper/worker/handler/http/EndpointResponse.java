package dev.lanekeeper.worker.handler.http;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.api.UnknownOutcomeException;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.worker.store.StoredErrors;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;

/** Interprets an endpoint's response as the outcome of a message (RFC 9110). Immutable. */
final class EndpointResponse {
  private static final int MAX_DISPLAYED_LENGTH = 500;

  /**
   * The retry delay after a 409 response without {@code Retry-After}. An {@link
   * EnvironmentException} with an explicit delay does not count as an outage of the endpoint, so
   * the worker continues with other messages.
   */
  private static final Duration CONFLICT_RETRY_DELAY = Duration.ofSeconds(1);

  private final URI target;
  private final HttpResponse head;
  private final int status;
  private final ResponseBody body;
  private final SecretHeaders secrets;
  private final Supplier<Instant> wallClock;

  EndpointResponse(
      URI target,
      HttpResponse head,
      ResponseBody body,
      SecretHeaders secrets,
      Supplier<Instant> wallClock) {
    this.target = target;
    this.head = head;
    this.status = head.getCode();
    this.body = body;
    this.secrets = secrets;
    this.wallClock = wallClock;
  }

  /** Returns whether this is a redirect that preserves the method and body. */
  boolean isRedirect() {
    return status == 307 || status == 308;
  }

  /**
   * Returns the target of the redirect.
   *
   * @throws TryAgainException if the location is invalid or on another host; messages are sent only
   *     to the configured host
   */
  URI redirectTarget() {
    URI redirect;
    String location = location();
    // URI.resolve would turn an empty location into the URL's parent path.
    if (location.isEmpty()) {
      throw new TryAgainException(this + ", a redirect without a location", null, null);
    }
    try {
      redirect = target.resolve(location);
    } catch (IllegalArgumentException malformed) {
      throw new TryAgainException(this + ": that is no valid URL", null, null);
    }
    boolean sameHost =
        target.getScheme().equals(redirect.getScheme())
            && target.getHost().equalsIgnoreCase(redirect.getHost())
            && target.getPort() == redirect.getPort();
    if (!sameHost) {
      throw new TryAgainException(this + ": only the host of --http-url is called", null, null);
    }
    return redirect;
  }

  /** Returns the {@code Location} of a redirect, or an empty string. */
  private String location() {
    Header location = head.getFirstHeader("Location");
    return status / 100 == 3 && location != null ? location.getValue().strip() : "";
  }

  /**
   * Returns the result to store for a successful response.
   *
   * <p>Statuses 408, 425 and 429 mean that the request was not processed (RFC 9110, 15.5.9; RFC
   * 8470, 5.2; RFC 6585, 4). So does a 503 with {@code Retry-After}. A 503 without that header
   * leaves the outcome unknown, because gateways such as Envoy also send it if the endpoint
   * disconnects during a request.
   *
   * @param retriedStatuses further client errors that mean that a later attempt may succeed
   * @throws RejectedMessageException if the endpoint has refused the request
   * @throws EnvironmentException if the endpoint is busy or unavailable; the request was not
   *     processed, unless the cause is an {@link UnknownOutcomeException}
   * @throws UnknownOutcomeException if the request may have been processed: the endpoint failed, a
   *     gateway lost its response, or the response is a redirect other than 307 and 308
   * @throws TryAgainException if the request was not processed for another reason
   */
  Optional<String> result(Set<Integer> retriedStatuses) {
    if (status / 100 == 2) {
      return Optional.of(body.text()).filter(text -> !text.isEmpty());
    }
    Duration delay = RetryAfter.of(head, wallClock).orElse(null);
    if (status == 429 || (status == 503 && delay != null)) {
      throw new EnvironmentException(toString(), delay, null);
    }
    UnknownOutcomeException unknownOutcome = new UnknownOutcomeException(toString(), delay, null);
    if (status == 503) {
      throw new EnvironmentException(toString(), delay, unknownOutcome);
    }
    if (status == 409) { // A request with the same Idempotency-Key is still running.
      throw new EnvironmentException(
          toString(), delay == null ? CONFLICT_RETRY_DELAY : delay, unknownOutcome);
    }
    if (status == 408 || status == 425 || (status / 100 == 4 && retriedStatuses.contains(status))) {
      throw new TryAgainException(toString(), delay, null);
    }
    if (status / 100 == 4) {
      throw new RejectedMessageException(toString());
    }
    throw unknownOutcome;
  }

  /**
   * Describes the response without the query of any URL, which may contain a secret. Leaves out the
   * body of a redirect, because it usually repeats the whole location.
   */
  @Override
  public String toString() {
    String answer = StoredErrors.httpAnswer(target, status);
    if (!location().isEmpty()) {
      String withoutQuery = Passwords.masked(location()).replaceFirst("[?#].*", "");
      return answer + ": it redirects to " + shortened(secrets.maskedIn(withoutQuery));
    }
    String text = displayedBody();
    return text.isEmpty() ? answer : answer + ": " + text;
  }

  /** Joins the lines of JSON, because logs and reports show only the first line of an error. */
  private String displayedBody() {
    String text = secrets.maskedIn(body.text()).strip();
    if (text.startsWith("{") || text.startsWith("[")) {
      text =
          text.lines()
              .map(String::strip)
              .filter(line -> !line.isEmpty())
              .collect(Collectors.joining(" "));
    }
    return shortened(text);
  }

  private static String shortened(String text) {
    return text.length() > MAX_DISPLAYED_LENGTH
        ? text.substring(0, MAX_DISPLAYED_LENGTH) + "..."
        : text;
  }
}
