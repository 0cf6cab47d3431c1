package dev.lanekeeper.common.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationTextTest {
  @ParameterizedTest
  @CsvSource({
    "PT0S, 0 s",
    "PT0.0004S, 0 s",
    "PT0.35S, 350 ms",
    "PT1.25S, 1.2 s",
    "PT5S, 5 s",
    "PT9.999S, 9.9 s",
    "PT59.9S, 59 s",
    "PT1M, 1 min",
    "PT2M5.4S, 2 min 5 s",
    "PT3H12M59S, 3 h 12 min",
    "PT72H, 3 d",
    "PT75H30M, 3 d 3 h",
    "PT-1.5S, -1.5 s"
  })
  void durationHasItsTwoLargestUnits(Duration duration, String text) {
    assertThat(DurationText.of(duration)).isEqualTo(text);
  }
}
