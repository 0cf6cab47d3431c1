package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code relay} never prints a password contained in {@code --db}. */
class DatabasePasswordTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://u:Geheim1@127.0.0.1:1/db",
        "jdbc:postgresql://127.0.0.1:1/db?password=Geheim1",
        "jdbc:h2:mem:empty;PASSWORD=Geheim1",
        "jdbc:h2:file:x;PASSWORD=Geheim1"
      })
  void passwordInTheUrlIsNotPrinted(String url) {
    ToolRun run = ToolRun.run("relay", "--verbose", "--db", url);

    assertThat(run.exitCode()).as(run.err()).isIn(69, 78);
    assertThat(run.out() + run.err()).contains("***").doesNotContain("Geheim1");
  }
}
