package dev.lanekeeper.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A library names a setting as a value, so that each front end can spell it. */
class LibraryTextsTest {
  private static final Pattern LITERAL_OR_COMMENT =
      Pattern.compile(
          "(?s)\"{3}.*?\"{3}|\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.'|//[^\\n]*|/\\*.*?\\*/");
  private static final Pattern OPTION = Pattern.compile("--[a-z%]");

  /** This file has the options of another program. */
  private static final String DUMP_COMMAND = "BackupCheck.java";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "api",
        "common",
        "core",
        "outbox",
        "engine",
        "pull",
        "spring-boot-starter",
        "test-kit"
      })
  void noLiteralContainsAnOption(String module) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(module, "src/main/java"))) {
      for (Path file :
          files
              .filter(Files::isRegularFile)
              .filter(file -> !file.endsWith(DUMP_COMMAND))
              .toList()) {
        assertThat(literalsWithOptions(Files.readString(file))).as("%s", file).isEmpty();
      }
    }
  }

  @Test
  void optionsAreFoundOnlyInLiterals() {
    assertThat(literalsWithOptions("f('\"', --count, \"use --tls\"); // \"--mode\""))
        .containsExactly("\"use --tls\"");
  }

  private static List<String> literalsWithOptions(String source) {
    return LITERAL_OR_COMMENT
        .matcher(source)
        .results()
        .map(MatchResult::group)
        .filter(token -> token.startsWith("\"") && OPTION.matcher(token).find())
        .toList();
  }
}
