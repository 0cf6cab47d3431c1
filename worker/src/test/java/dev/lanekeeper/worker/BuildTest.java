package dev.lanekeeper.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The rules of CONTRIBUTING.md that keep the build quick. */
class BuildTest {
  @Test
  void placeOfATestTellsItsTier() throws IOException {
    assertThat(Checkout.files("Test.java")).isNotEmpty().allMatch(file -> isIn("test", file));
    assertThat(Checkout.files("IT.java"))
        .filteredOn(file -> !isIn("it", file))
        .singleElement()
        .asString()
        .endsWith("MainJobIT.java");
    for (Path file : Checkout.files(".java")) {
      assertThat(Files.readAllLines(file))
          .as("%s", file)
          .map(String::strip)
          .filteredOn(line -> line.startsWith("@Tag("))
          .allMatch(line -> line.matches(isIn("it", file) ? ".*(long|proxy).*" : ".*databases.*"));
    }
  }

  private static boolean isIn(String sources, Path file) {
    return Checkout.ROOT.relativize(file).toString().contains("/src/" + sources + "/");
  }
}
