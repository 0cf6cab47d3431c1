package dev.lanekeeper.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;

/** The rules of CONTRIBUTING.md that keep the build quick, and its checks complete. */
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
          .allMatch(
              line -> line.matches(isIn("it", file) ? ".*(long|no-container).*" : ".*databases.*"));
    }
  }

  @Test
  void commandOfTheReadmeBuildsNoServiceAndNoBenchmark() throws Exception {
    assertThat(inParentPom("/project/modules"))
        .contains("producer-tool")
        .doesNotContain("services", "benchmark", "embedded");
  }

  @Test
  void lintCompilesEverythingAgainAndCiRunsIt() throws Exception {
    assertThat(
            inParentPom("//profile[id='lint']//execution[phase='initialize'][goals/goal='clean']")
                .split("\\s+"))
        .contains("classes/**", "test-classes/**");
    assertThat(Checkout.ROOT.resolve(".ci/run"))
        .content()
        .contains("verify -Pci,lint", ".ci/report");
  }

  private static boolean isIn(String sources, Path file) {
    return Checkout.ROOT.relativize(file).toString().contains("/src/" + sources + "/");
  }

  private static String inParentPom(String path) throws Exception {
    return XPathFactory.newInstance()
        .newXPath()
        .evaluate(
            path,
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Checkout.ROOT.resolve("pom.xml").toFile()));
  }
}
