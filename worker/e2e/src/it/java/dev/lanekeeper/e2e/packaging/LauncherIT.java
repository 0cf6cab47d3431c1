package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code ops/lanekeeper} runs the jar and speeds up later runs with a class archive. */
class LauncherIT {
  @TempDir private Path folder = Path.of("");

  @Test
  void secondCommandLoadsItsClassesFromAnArchive() throws Exception {
    Path installed = Files.createDirectory(folder.resolve("with a space"));
    Files.copy(Checkout.ROOT.resolve("ops/lanekeeper"), installed.resolve("lanekeeper"));
    Files.createLink(installed.resolve("worker.jar"), Jars.worker());

    String[] migrate = {
      "JAVA_OPTS=-Xlog:class+load",
      "sh",
      installed.resolve("lanekeeper").toString(),
      "migrate",
      "--db",
      "jdbc:h2:" + folder.resolve("worker")
    };
    assertThat(fromArchive(migrate)).isZero();
    assertThat(archives(installed)).hasSize(1);
    assertThat(fromArchive(migrate)).isGreaterThan(500);
    assertThat(archives(installed)).hasSize(1);
  }

  @Test
  void verifyFindsTheProducerToolInAFolderWithASpace() throws Exception {
    Path installed = Files.createDirectory(folder.resolve("with a space"));
    Path worker = Files.createLink(installed.resolve("worker.jar"), Jars.worker());
    Files.createLink(installed.resolve("producer-tool.jar"), Jars.producerTool());
    Path ledger = Files.writeString(folder.resolve("ledger.csv"), "not a ledger\n");

    ProgramResult verify =
        JavaProcess.start(
                folder,
                Map.of(),
                List.of(
                    "-jar",
                    worker.toString(),
                    "verify",
                    "--ledger",
                    ledger.toString(),
                    "--db",
                    "jdbc:h2:" + folder.resolve("worker")))
            .await(Duration.ofMinutes(1));

    assertThat(verify.stderr()).contains("the producer-tool would not send this ledger");
  }

  private long fromArchive(String... command) throws IOException, InterruptedException {
    return Tool.onThePath("env", "coreutils")
        .run(folder, command)
        .lines()
        .filter(line -> line.contains("source: shared objects file (top)"))
        .count();
  }

  private static List<Path> archives(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jsa")).toList();
    }
  }
}
