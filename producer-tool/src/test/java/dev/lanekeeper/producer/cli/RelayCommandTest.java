package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.outbox.RelayCounts;
import org.junit.jupiter.api.Test;

class RelayCommandTest {
  @Test
  void helpDescribesTheDatabaseOptionsWithoutHandlers() {
    assertThat(ToolRun.run("relay", "--help").out())
        .contains("--lock-timeout", "--schema")
        .doesNotContainIgnoringCase("handler");
  }

  @Test
  void groupsThatWaitForAMissingNumberCauseAnError() {
    assertThatThrownBy(() -> RelayCommand.requireNothingLeft(new RelayCounts(5, 1, 0, 2, 7), 2))
        .isInstanceOfSatisfying(
            ProgramException.class,
            left -> assertThat(left.category()).isEqualTo(ErrorCategory.DATA))
        .hasMessageStartingWith(
            "waiting for a missing sequence number: 2 message groups, the first for 7");
    assertThatCode(() -> RelayCommand.requireNothingLeft(new RelayCounts(5, 1, 0, 0, 0), 0))
        .doesNotThrowAnyException();
  }
}
