package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the artifacts that are installed with the API jar. */
@EnabledIfSystemProperty(
    named = "lanekeeper.linted",
    matches = "true",
    disabledReason = "only -Plint builds these jars")
class ApiJarsIT {

  @ParameterizedTest
  @CsvSource({
    "-sources.jar, dev/lanekeeper/api/MessageHandler.java",
    "-javadoc.jar, dev/lanekeeper/api/MessageHandler.html"
  })
  void apiHasSourcesAndJavadoc(String suffix, String entry) throws IOException {
    Path folder = Jars.worker().resolveSibling("../api/target").normalize();
    try (Stream<Path> files = Files.list(folder)) {
      Path jar = files.filter(file -> file.toString().endsWith(suffix)).findFirst().orElseThrow();
      try (JarFile content = new JarFile(jar.toFile())) {
        assertThat(content.getEntry(entry)).isNotNull();
      }
    }
  }
}
