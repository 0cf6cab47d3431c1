package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.JavaProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers do not load the console, nor its libraries. */
class ConsoleClassesIT {
  @Test
  void otherCommandsLoadNoneOfItsClasses(@TempDir Path folder) throws Exception {
    List<String> help =
        List.of(
            "-verbose:class",
            "-cp",
            System.getProperty("java.class.path"),
            "dev.lanekeeper.worker.cli.Main",
            "run",
            "--help");
    try (JavaProcess worker = JavaProcess.start(folder, Map.of(), help)) {
      assertThat(worker.await(Duration.ofMinutes(1)).stdout())
          .contains("dev.lanekeeper.worker.cli.RunCommand ")
          .doesNotContain(
              "dev.lanekeeper.worker.cli.ConsoleCommand",
              "dev.lanekeeper.worker.console.",
              "io.javalin",
              "gg.jte",
              "org.eclipse.jetty");
    }
  }
}
