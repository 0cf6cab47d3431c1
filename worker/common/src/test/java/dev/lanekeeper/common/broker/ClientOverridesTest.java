package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.rocketmq.client.java.misc.MetadataUtils;
import org.junit.jupiter.api.Test;

/** {@code OtherClientVersionIT} tests the refusal. */
class ClientOverridesTest {
  private static final Path SOURCES =
      Path.of("src/main/java", ClientOverrides.PACKAGE.replace('.', '/'));

  @Test
  void testedVersionIsThatOfTheBuild() {
    assertThat(MetadataUtils.getVersion()).isEqualTo(ClientOverrides.TESTED_VERSION);
  }

  @Test
  void everyOverrideIsListed() throws Exception {
    Map<String, Set<String>> actual = new HashMap<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).map(SOURCES::relativize).toList()) {
        String name = file.toString().replace(".java", "").replace(File.separatorChar, '.');
        actual.put(name, ClientOverrides.overridesOf(name));
      }
    }
    actual.values().removeIf(Set::isEmpty);

    assertThat(actual).as("ClientOverrides.EXPECTED").isEqualTo(ClientOverrides.EXPECTED);
  }
}
