package dev.lanekeeper.e2e.sending;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the progress bar on a pseudo-terminal created by script(1) of util-linux. */
@ExtendWith(BrokerExtension.class)
class ProgressIT {
  private static final Path SCRIPT = Path.of("/usr/bin/script");

  @TempDir Path folder = Path.of("");

  @Test
  void barIsShownOnlyIfStandardErrorIsATerminal(TestBroker broker) throws Exception {
    TestOptions.require(Files.isExecutable(SCRIPT), SCRIPT.toString());
    broker.createTopic("progress", 4);
    TestLedger.interleaved(10, 5, 5).write(folder.resolve("ledger.csv"));

    String terminal = replayOnATerminal(broker, "> summary.json");
    assertThat(terminal).contains("sending", "100%", "50/50", "/s");
    // Elapsed and remaining time.
    assertThat(terminal).containsPattern("\\(\\d+:\\d\\d:\\d\\d / (\\d+:\\d\\d:\\d\\d|\\?)\\)");
    assertThat(folder.resolve("summary.json")).content().startsWith("{").contains("\"sent\":50,");

    assertThat(replayOnATerminal(broker, "--no-checkpoint"))
        .contains("100%")
        .as("queries to the terminal")
        .doesNotContain("\033[?", "\033[c");

    String quiet = replayOnATerminal(broker, "2> errors.txt");
    assertThat(quiet).doesNotContain("sending").contains("\"sent\":50,");
    assertThat(folder.resolve("errors.txt")).content().doesNotContain("sending");
  }

  private String replayOnATerminal(TestBroker broker, String redirection) throws Exception {
    String command =
        "TERM=xterm '%s/bin/java' -jar '%s' replay --endpoints %s --topic progress --output json ledger.csv %s"
            .formatted(
                System.getProperty("java.home"),
                Jars.producerTool(),
                broker.endpoints(),
                redirection);
    Path output = Files.createTempFile(folder, "terminal", ".txt");
    Process process =
        new ProcessBuilder(SCRIPT.toString(), "-qec", command, "/dev/null")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    process.getOutputStream().close();
    try {
      assertThat(process.waitFor(90, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }
}
