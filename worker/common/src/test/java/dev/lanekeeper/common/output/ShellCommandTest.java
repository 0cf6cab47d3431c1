package dev.lanekeeper.common.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Printed commands pass through a real shell and the option parser unchanged. */
class ShellCommandTest {
  /** Takes what the programs' commands take. */
  private static final class Target {
    @Option(names = "--reason")
    private String reason = "";

    @Parameters private List<String> ids = List.of();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#1001",
        "a b",
        "it's",
        "-5",
        "--topic",
        "$HOME `id` \"x\" \\",
        "~",
        "*",
        "a;b&c|d>e",
        "!1",
        "Süd 7",
        "''",
        "%1",
        "a=b",
        "{a,b}",
        " "
      })
  void idIsPassedUnchanged(String id) throws Exception {
    String line = ShellCommand.of("printf '%s\\0'").option("--reason", id).operand(id).toString();

    Target target = CommandLine.populateCommand(new Target(), words(line));

    assertThat(target.reason).isEqualTo(id);
    assertThat(target.ids).containsExactly(id);
  }

  @Test
  void plainWordsAreNotQuoted() {
    assertThat(
            ShellCommand.of("groups skip-head")
                .flags("--db URL")
                .flags("")
                .operand("A-1001")
                .option("--reason", "TEXT"))
        .hasToString("groups skip-head --db URL --reason TEXT A-1001");
  }

  /** Uses the shell's standard input, because the encoding of arguments depends on the locale. */
  private static String[] words(String line) throws IOException {
    Process shell = new ProcessBuilder("sh").start();
    try (OutputStream input = shell.getOutputStream()) {
      input.write(line.getBytes(StandardCharsets.UTF_8));
    }
    byte[] printed = shell.getInputStream().readAllBytes();
    return new String(printed, StandardCharsets.UTF_8).split("\0");
  }
}
