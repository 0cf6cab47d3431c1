package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessorLoadTest {
  private final Path root;
  private final ProcessorLoad processors;
  private long now;

  ProcessorLoadTest(@TempDir Path root) {
    this.root = root;
    this.processors = new ProcessorLoad(new ProcessorCounters(root), () -> now);
  }

  @Test
  void machineIsJudgedByTheTicksBetweenTwoSamples() throws IOException {
    write("proc/stat", "cpu  100 0 0 9000 0 0 0 0 0 0");
    assertThat(isSaturatedLater()).isFalse();

    write("proc/stat", "cpu  170 0 20 9010 0 0 0 0 0 0");
    assertThat(processors.isSaturated()).as("before the next sample").isFalse();
    assertThat(isSaturatedLater()).isTrue();

    write("proc/stat", "cpu  180 0 20 9010 90 0 0 0 0 0");
    assertThat(isSaturatedLater()).as("while it waits for disks").isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sys/fs/cgroup/cpu.stat", "sys/fs/cgroup/cpu/cpu.stat"})
  void throttledContainerIsSaturated(String file) throws IOException {
    write(file, "nr_periods 10\nnr_throttled 9\n");

    assertThat(isSaturatedLater()).isTrue();
  }

  @Test
  void systemWithoutTheseFilesIsNotSaturated() {
    assertThat(isSaturatedLater()).isFalse();
  }

  /** Steps so far that the real processor time of this test does not count. */
  private boolean isSaturatedLater() {
    now += Duration.ofHours(1).toNanos();
    return processors.isSaturated();
  }

  private void write(String file, String content) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), content);
  }
}
