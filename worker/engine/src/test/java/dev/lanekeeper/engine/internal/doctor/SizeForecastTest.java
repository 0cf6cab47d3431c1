package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.engine.internal.store.DailyRows;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SizeForecastTest {
  @Test
  void suggestsOnlySettingsThatTheWorkerHas() {
    DailyRows mostlyOutbox = new DailyRows(1, 100, 0, 0, 0, 0, 1e6, 1e6);
    SizeForecast forecast =
        new SizeForecast(Map.of(), mostlyOutbox, Optional.empty(), Duration.ofDays(4));

    assertThat(forecast.bestSaving().orElseThrow().setting())
        .isEqualTo("--purge --inbox-retention 4d");
  }

  @Test
  void digestsGrowUntilTheirLimitWhichIsNeverSuggested() {
    SizeForecast forEver = withIdRetention(Optional.empty());

    assertThat(forEver.bytesInAYear()).containsEntry("inbox_digest", 365 * 1000 * 120L);
    assertThat(forEver.bestSaving().orElseThrow().setting()).isEqualTo("--inbox-retention 4d");
    assertThat(withIdRetention(Optional.of(Duration.ofDays(37))).bytesInAYear())
        .containsEntry("inbox_digest", 30 * 1000 * 120L);
  }

  private static SizeForecast withIdRetention(Optional<Duration> ids) {
    return new SizeForecast(
        Map.of("inbox_digest", new SizeForecast.TableSize("inbox_digest", 0, 0)),
        new DailyRows(1000, 0, 0, 0, 0, 0, 0, 0),
        Optional.of(new Retention(Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), ids)),
        Duration.ofDays(4));
  }
}
