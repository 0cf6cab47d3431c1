package dev.lanekeeper.core.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import org.junit.jupiter.api.Test;

class FailureReportTest {
  @Test
  void lineNamesTheCommandWhereNothingContinuesByItself() {
    assertThat(FailureReport.remedy(OnExhausted.SKIP, OnUnknownEffect.AGAIN))
        .contains("dead-letters replay")
        .doesNotContain("by themselves");
    assertThat(FailureReport.remedy(OnExhausted.PARK, OnUnknownEffect.PARK))
        .contains("effects resolve");
    assertThat(FailureReport.remedy(OnExhausted.PARK, OnUnknownEffect.AGAIN))
        .contains("by themselves", "groups redrive --all-parked --reason-is rejected")
        .doesNotContain("effects resolve");
  }
}
