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

/**
 * Runs the packaged benchmark with few messages. Checks only those goals whose margin is wide
 * enough for such a short run.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
@Tag("long")
class BenchmarkIT {
  private static final String WORKER = "../../worker/target/worker.jar";
  private static final String PRODUCER =
      "--producer-jar=../../producer-tool/target/producer-tool.jar";

  @TempDir private Path folder = Path.of("");

  @Test
  void contendersArePairedAndTheirRoundTripsAreCounted() throws Exception {
    assertThat(
            runBriefly(
                "--contenders=fifo_known_ids,single,spring_batch",
                "--baseline=" + WORKER,
                "--delay=0"))
        .containsPattern(
            "\\| classic ordered listener \\| 1\\.00 \\|.* \\| (1\\.[5-9]|2\\.[0-4])\\d \\|")
        .contains("| FIFO listener |", "| simple mode |", "| simple mode (baseline) |")
        .contains("| FIFO listener with a table of known ids |", "| ÷ with known ids |");
    assertThat(folder.resolve("throughput.svg"))
        .content()
        .contains("Spring")
        .doesNotContain("baseline");
  }

  @Test
  void imperfectStreamsAreComparedWithTheCleanOne() throws Exception {
    assertThat(runBriefly("--loads=sampled,resends,duplicates,poison").lines())
        .filteredOn(line -> line.matches(".*\\d \\| clean stream \\| [1-9].*"))
        .hasSize(4);
  }

  @Test
  void backlogOfAHotGroupIsComparedWithTheListener() throws Exception {
    assertThat(runBriefly("--loads=one_group", "--groups=1", "--contenders=fifo_known_ids,single"))
        .contains("| ÷ with known ids |", " 1 group,")
        .containsPattern("\\| simple mode; one group \\|.* \\| \\d+\\.\\d\\d \\|\n");
  }

  @Test
  void redriveIsComparedWithTheListener() throws Exception {
    assertThat(runBriefly("--redrive=20", "--groups=50"))
        .containsPattern("table of known ids \\| [1-9].* \\| 1\\.00 \\|")
        .containsPattern("redrive in simple mode \\| [1-9]")
        .contains("redrive in simple mode, shared transactions |");
  }

  @Test
  void crashesReportTheirWaitsAndTheThroughputAfterwards() throws Exception {
    assertThat(runBriefly("--crash=pull_killed,pull_restarted,batch"))
        .containsPattern("pull mode, killed \\| [1-9]")
        .contains("from ready |", "10 to 15 s after a kill");
  }

  @Test
  void ledgerIsTimedInEachWayAndHasTheRightBalances() throws Exception {
    assertThat(runBriefly("--ledger=1000", PRODUCER))
        .contains("| PostgreSQL: tool and worker side by side |", "FIFO listener", "--in-flight");
  }

  @Test
  void serialSendingIsComparedWithABareLoop() throws Exception {
    assertThat(runBriefly("--sending=1000", PRODUCER)).contains("of a bare loop");
  }

  @Test
  void consumersThatKeepUpAreComparedWithTheListener() throws Exception {
    assertThat(runBriefly("--live", "--warm-up=1000"))
        .contains("| FIFO listener | 1.00 |", "| simple mode |", "| push mode |");
  }

  @Test
  void sizingHasARowForEachRate() throws Exception {
    assertThat(runBriefly("--sizing=20,50", "--warm-up=1000").lines())
        .filteredOn(line -> line.matches("\\| \\d.*"))
        .hasSize(2);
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
  void soakKeepsTheGuaranteesAndReportsItsFigures() throws Exception {
    assertThat(runBriefly("--retention", "--minutes=1"))
        .contains("rows of all tables |", "worker 2, open files |", "worker 2, connections |")
        .contains("samples called late | 0 | 0 | 0 | 0 | 0 | 0 |");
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

  private String runBriefly(String... options) throws Exception {
    return run(
        Stream.concat(
                Stream.of(
                    "--databases=postgresql",
                    "--worker-jar=" + WORKER,
                    "--service-jar=service/target/service.jar",
                    "--warm-up-seconds=1",
                    "--rounds=1",
                    "--steady-seconds=2"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private String run(String... arguments) throws Exception {
    String[] all = new String[arguments.length + 2];
    all[0] = "--broker-jar=" + System.getProperty("lanekeeper.jar.local-broker");
    all[1] = "--out=" + folder;
    System.arraycopy(arguments, 0, all, 2, arguments.length);
    return JavaProcess.run(
        Path.of(System.getProperty("lanekeeper.jar.benchmark")), folder.resolve("log"), all);
  }
}
