package dev.lanekeeper.worker.handler.http;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;

/** Parses the {@code Retry-After} header (RFC 9110, section 10.2.3). */
final class RetryAfter {
  private RetryAfter() {}

  /**
   * Returns the delay, given as seconds or as a date; empty if the header is missing or invalid.
   */
  static Optional<Duration> of(HttpResponse response, Supplier<Instant> wallClock) {
    return Optional.ofNullable(response.getFirstHeader("Retry-After"))
        .map(Header::getValue)
        .map(String::strip)
        .flatMap(text -> of(text, wallClock));
  }

  private static Optional<Duration> of(String text, Supplier<Instant> wallClock) {
    if (text.matches("[0-9]{1,9}")) {
      return Optional.of(Duration.ofSeconds(Long.parseLong(text)));
    }
    Instant now = wallClock.get();
    return Optional.ofNullable(DateUtils.parseStandardDate(text))
        .map(date -> Duration.between(now, date))
        .map(left -> left.isNegative() ? Duration.ZERO : left);
  }
}
