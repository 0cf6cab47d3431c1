package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Poms, pages and manifests describe the same release. {@code ReleaseIT} stages and runs it. */
class ReleaseTest {
  private static final Pattern VERSION =
      Pattern.compile(
          "(?:lanekeeper-[a-z-]+(?:</artifactId>\\s*<version>|:)|<lanekeeper.version>|lanekeeper/worker:)"
              + "(\\d+\\.\\d+\\.[\\w-]+)");
  private static final Pattern DATED_VERSION =
      Pattern.compile("(?m)^## (\\S+) \\(\\d{4}-\\d\\d-\\d\\d\\)$");
  private static final Pattern ARTIFACT = Pattern.compile("(?m)^  <artifactId>(.+?)<");

  @ParameterizedTest
  @ValueSource(strings = {"pom.xml", ".md", ".yaml", "Dockerfile"})
  void filesNameTheCurrentVersion(String ending) throws IOException {
    List<String> versions = new ArrayList<>();
    for (Path file : Checkout.files(ending)) {
      versions.addAll(matches(VERSION, Files.readString(file)));
      assertThat(versions).as("%s", file).isSubsetOf(Checkout.version());
    }
    assertThat(versions).isNotEmpty();
  }

  @Test
  void changelogBeginsWithTheCurrentVersion() throws IOException {
    assertThat(matches(DATED_VERSION, read("CHANGELOG.md"))).startsWith(Checkout.version());
  }

  @Test
  void readmesNameTheCurrentVersion() throws IOException {
    assertThat(read("README.md")).contains(Checkout.version());
    assertThat(read("worker/docs/README.zh-CN.md")).contains(Checkout.version());
  }

  @Test
  void bomListsThePublishedLibraries() throws IOException {
    List<String> libraries = new ArrayList<>();
    for (Path file : Checkout.files("pom.xml")) {
      String pom = Files.readString(file);
      if (pom.contains("<maven.deploy.skip>false")) {
        assertThat(pom).as("%s", file).contains("<module.name>", "<description>");
        if (!pom.contains("maven-shade-plugin")) {
          libraries.addAll(matches(ARTIFACT, pom));
        }
      }
    }
    String bom = Files.readString(Checkout.ROOT.resolve("worker/bom/pom.xml"));

    assertThat(matches(Pattern.compile(" {8}<artifactId>(lanekeeper-.+?)<"), bom))
        .containsExactlyInAnyOrderElementsOf(libraries)
        .contains("lanekeeper-engine", "lanekeeper-spring-boot-starter")
        .doesNotContain("lanekeeper-testing");
  }

  private static String read(String file) throws IOException {
    return Files.readString(Checkout.ROOT.resolve(file));
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
