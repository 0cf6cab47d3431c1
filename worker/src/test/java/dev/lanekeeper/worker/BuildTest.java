package dev.lanekeeper.worker;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /** End-to-end tests are exempt, because they need the broker and the jars. */
  @Test
  void testsLieInTheModuleOfTheirPackage() throws IOException {
    List<Path> sources =
        Checkout.files(".java").stream()
            .filter(file ->
                file.toString().contains("/java/dev/lanekeeper/")
                    && !moduleOf(file).contains("e2e"))
            .toList();
    Map<String, Set<String>> owners =
        sources.stream()
            .filter(file -> isIn("main", file))
            .collect(groupingBy(BuildTest::packageOf, mapping(BuildTest::moduleOf, toSet())));

    assertThat(sources)
        .filteredOn(file -> owners.containsKey(packageOf(file)))
        .isNotEmpty()
        .allSatisfy(file ->
            assertThat(owners.get(packageOf(file))).as("%s", file).contains(moduleOf(file)));
  }

  private static String moduleOf(Path file) {
    return Checkout.ROOT.relativize(file).toString().replaceFirst("/src/.*", "");
  }

  private static String packageOf(Path file) {
    return file.toString().replaceFirst(".*/java/(.*)/.*", "$1");
  }

  private static boolean isIn(String sources, Path file) {
    return Checkout.ROOT.relativize(file).toString().contains("/src/" + sources + "/");
  }
}
