package dev.lanekeeper.worker.handler.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          120                           | PT2M
          Thu, 01 Jan 2026 00:00:30 GMT | PT30S
          Wed, 31 Dec 2025 23:00:00 GMT | PT0S
          tomorrow                      |
          """)
  void delayIsGivenInSecondsOrAsADate(String header, @Nullable Duration delay) {
    HttpResponse response = new BasicHttpResponse(503);
    response.addHeader("Retry-After", header);

    assertThat(RetryAfter.of(response, () -> NOW)).isEqualTo(Optional.ofNullable(delay));
  }
}
