package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionIT {

  @Test
  void programsShowTheVersionOfTheRelease(@TempDir Path folder) throws Exception {
    for (Path jar : List.of(Jars.worker(), Jars.producerTool())) {
      try (JavaProcess program =
          JavaProcess.start(folder, Map.of(), List.of("-jar", jar.toString(), "--version"))) {
        assertThat(program.await(Duration.ofMinutes(1)).stdout().strip())
            .endsWith(" " + Checkout.version());
      }
    }
  }
}
