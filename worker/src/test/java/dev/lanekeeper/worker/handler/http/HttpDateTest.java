package dev.lanekeeper.worker.handler.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpDateTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  /** The examples of RFC 9110, section 5.6.7. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sun, 06 Nov 1994 08:49:37 GMT",
        "Sunday, 06-Nov-94 08:49:37 GMT",
        "Sun Nov  6 08:49:37 1994"
      })
  void allThreeFormatsAreRead(String text) {
    assertThat(HttpDate.parse(text, NOW)).contains(Instant.parse("1994-11-06T08:49:37Z"));
  }

  @Test
  void yearOfTwoDigitsIsAtMostFiftyYearsAhead() {
    assertThat(HttpDate.parse("Wednesday, 01-Jan-76 00:00:00 GMT", NOW))
        .contains(Instant.parse("2076-01-01T00:00:00Z"));
    assertThat(HttpDate.parse("Saturday, 01-Jan-77 00:00:00 GMT", NOW))
        .contains(Instant.parse("1977-01-01T00:00:00Z"));
  }

  @Test
  void otherFormatsAreRejected() {
    assertThat(HttpDate.parse("tomorrow", NOW)).isEmpty();
    assertThat(HttpDate.parse("2026-01-01T00:00:00Z", NOW)).isEmpty();
  }
}
