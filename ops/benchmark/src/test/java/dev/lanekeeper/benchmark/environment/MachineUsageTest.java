package dev.lanekeeper.benchmark.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MachineUsageTest {
  @Test
  void usageOfLiveAndExitedChildrenCountsForTheirParent() throws Exception {
    ProcessHandle self = ProcessHandle.current();
    double before = MachineUsage.cpuSeconds(self);
    Process busy = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
    try {
      while (MachineUsage.cpuSeconds(busy.toHandle()) < 0.2) {
        Thread.onSpinWait();
      }
      assertThat(MachineUsage.cpuSeconds(self)).isGreaterThanOrEqualTo(before + 0.2);
    } finally {
      busy.destroyForcibly().waitFor();
    }
    assertThat(MachineUsage.cpuSeconds(self)).isGreaterThanOrEqualTo(before + 0.2);
  }

  @Test
  void tableWarnsIfOtherProgramsUsedAtLeastATenthOfTheMachine() throws Exception {
    assertThat(MachineUsage.begin(List.of(ProcessHandle.current())).conditions().others())
        .isBetween(0.0, 1.0);
    assertThat(new Conditions("now", 2, 23, "17", 0.09).text())
        .isEqualTo("2 cores, 23 GiB, JDK 17, now");
    assertThat(new Conditions("now", 2, 23, "17", 0.256).text())
        .endsWith("now; **other programs used 26 % of the CPU: result invalid**");
  }
}
