package dev.lanekeeper.core.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.ProgramResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the fault injection that other tests use to kill workers. */
class FaultPointsIT {
  private static final int SIGKILL = 128 + 9;

  @TempDir Path folder = Path.of("");

  /** Reaches two fault points three times, and prints a line after each iteration. */
  static final class FaultPointLoop {
    private FaultPointLoop() {}

    public static void main(String[] arguments) {
      FaultPoints faults = FaultPoints.ofThisProcess();
      for (int i = 1; i <= 3; i++) {
        faults.passed(Step.COMMITTED);
        faults.passed(Step.ACKNOWLEDGED);
        System.out.println("passing " + i);
      }
    }
  }

  @Test
  void processIsKilledWhenItReachesTheStepForTheNthTime() throws InterruptedException {
    ProgramResult result = runLoop("-Dlanekeeper.fault=committed:2");
    assertThat(result.exitCode()).as(result.stderr()).isEqualTo(SIGKILL);
    assertThat(result.stdout()).contains("passing 1").doesNotContain("passing 2");
    assertThat(result.stderr()).contains("kills itself at committed:2");
  }

  @Test
  void faultPointsAreInertWithoutTheProperty() throws InterruptedException {
    ProgramResult result = runLoop("-Dunrelated=true");
    assertThat(result.exitCode()).as(result.stderr()).isZero();
    assertThat(result.stdout()).contains("passing 3");
    assertThat(result.stderr()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "comitted", "committed:0", "committed:x", "committed:", ":1"})
  void invalidSettingIsRefused(String setting) {
    assertThatThrownBy(() -> FaultPoints.of(setting))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("group-locked");
  }

  private ProgramResult runLoop(String property) throws InterruptedException {
    return JavaProcess.start(
            folder,
            Map.of(),
            List.of(
                property,
                "-cp",
                System.getProperty("java.class.path"),
                FaultPointLoop.class.getName()))
        .await(Duration.ofSeconds(30));
  }
}
