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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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
  void subjectsDrainTheirBacklogsAndTheirStatementsAreCounted() throws Exception {
    run(
        "--databases=postgresql",
        "--pauses=0",
        "--distributions=uniform",
        "--variants=b,f",
        // In a cold JVM, even normal messages take long enough to be deferred.
        "--worker-options=--defer-after=5s",
        "--warm-up=100",
        "--groups=100",
        "--rounds=1",
        "--repetitions=1",
        "--steady-seconds=1");

    JsonNode runs =
        JsonMapper.shared().readTree(folder.resolve("results.json")).path(0).path("runs");
    assertThat(runs.at("/B/0/perSecond").asDouble()).isPositive();
    assertThat(runs.at("/F/0/perSecond").asDouble()).isPositive();
    assertThat(runs.at("/B/0/statements").asDouble()).isZero();
    // One statement records the message, and one verifies its transaction.
    // On a slow machine, background tasks can add a fraction.
    assertThat(runs.at("/F/0/statements").asDouble()).isGreaterThanOrEqualTo(2).isLessThan(3);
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
  void baselineRunsTheWorkersOfTheGivenJar() throws Exception {
    assertThat(
            run(
                "--baseline=" + System.getProperty("lanekeeper.jar.benchmark"),
                "--databases=postgresql",
                "--pauses=0",
                "--distributions=uniform",
                "--variants=e",
                "--warm-up=100",
                "--rounds=1"))
        .containsPattern("simple \\| \\d\\.\\d\\d \\| \\d\\.\\d\\d \\(\\d\\.\\d\\d\\) \\|");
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
