package dev.lanekeeper.common.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#1001",
        "a b",
        "it's",
        "-5",
        "",
        "$HOME `id` $(id)",
        "a;b|c&d>e",
        "~",
        "=ls",
        "{a,b}",
        "*",
        "!!",
        "back\\slash",
        "tab\tand 'line\nend",
        "\\\t",
        "\u001b[31m",
        "naïve €",
        "é\t",
        "a\"b"
      })
  void shellReadsTheTextAsItIs(String text) throws IOException {
    Process shell =
        new ProcessBuilder("bash", "-c", "LC_ALL=C.UTF-8; printf %s " + ShellWord.of(text)).start();
    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo(text);
  }

  @Test
  void plainWordsStayReadableAndEveryWordIsOneLine() {
    assertThat(ShellWord.of("order-1001")).isEqualTo("order-1001");
    assertThat(ShellWord.of("jdbc:h2:file:./data/lanekeeper"))
        .isEqualTo("jdbc:h2:file:./data/lanekeeper");
    assertThat(ShellWord.of("a\nb\u001b")).isEqualTo("$'a\\012b\\033'");
  }
}
