package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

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
}
