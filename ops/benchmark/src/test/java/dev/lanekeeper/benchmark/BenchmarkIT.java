package dev.lanekeeper.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.lanekeeper.benchmark.environment.JavaProcess;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the packaged benchmark with few messages. Checks only those goals whose margin is wide
 * enough for such a short run.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
@Tag("long")
class BenchmarkIT {
  @TempDir private Path folder = Path.of("");

  @Test
  void contendersDrainTheirBacklogsAndTheirRoundTripsAreCounted() throws Exception {
    assertThat(
            run(
                "--databases=postgresql",
                "--contenders=single,spring,pull_batch",
                "--worker-jar=../../worker/target/worker.jar",
                "--service-jar=service/target/service.jar",
                "--delay=0",
                "--warm-up-seconds=1",
                "--rounds=1",
                "--steady-seconds=1"))
        .containsPattern("\\| classic ordered listener \\| 1\\.00 \\|.* \\| 2\\.0\\d \\|")
        .contains(
            "| worker.jar |", "| Spring service |", "| pull mode, batch handler, one group |");
    assertThat(folder.resolve("throughput.svg")).content().contains("Spring service");
  }

  @Test
  void inboxIsMeasuredWithAndWithoutOldRows() throws Exception {
    assertThat(run("--inbox=0,100000", "--groups=100", "--concurrency=2"))
        .contains("\n| 0 |", "\n| 100,000 |");
  }

  @ParameterizedTest
  @ValueSource(strings = {"d", "e"})
  void secondBrokerAtMostDoublesTheDelayOfABusyGroup(String variant) throws Exception {
    assertThat(
            run(
                "--two-brokers",
                "--check",
                "--databases=postgresql",
                "--variants=" + variant,
                "--workers=1",
                "--warm-up=1000",
                "--rounds=4",
                "--steady-seconds=2"))
        .contains("| PostgreSQL, Lanekeeper");
  }

  @Test
  void hotGroupDelaysOthersFarLessThanWithTheListener() throws Exception {
    assertThat(run(hotGroup())).contains("| PostgreSQL, Lanekeeper");
  }

  @Test
  void checkFailsIfMessagesAreNotDeferred() {
    assertThatIllegalStateException()
        .isThrownBy(() -> run(hotGroup("--worker-options=--defer-after=off")))
        .withMessageContaining("the goal is at most 0.1");
  }

  @Test
  void soakAppliesEachMessageOnceAndReportsItsFigures() throws Exception {
    assertThat(run("--retention", "--minutes=1", "--rate=200", "--databases=postgresql"))
        .contains("| rows of all tables |", "| worker 2, open files |");
  }

  private static String[] hotGroup(String... options) {
    return Stream.concat(
            Stream.of(
                "--isolation",
                "--check",
                "--scenarios=hot",
                "--databases=postgresql",
                "--variants=b,e",
                "--workers=1",
                "--warm-up=1000",
                "--steady-seconds=10"),
            Stream.of(options))
        .toArray(String[]::new);
  }

  private String run(String... arguments) throws Exception {
    String[] all = new String[arguments.length + 3];
    all[0] = "--broker-jar=" + System.getProperty("lanekeeper.jar.local-broker");
    all[1] = "--out=" + folder;
    all[2] = "--messages=100";
    System.arraycopy(arguments, 0, all, 3, arguments.length);
    return JavaProcess.run(
        Path.of(System.getProperty("lanekeeper.jar.benchmark")), folder.resolve("log"), all);
  }
}
