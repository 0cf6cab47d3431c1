package dev.lanekeeper.producer.cli;

import dev.lanekeeper.testing.reference.CommandTable;
import dev.lanekeeper.testing.reference.ExitCodeTable;
import dev.lanekeeper.testing.reference.OptionTable;
import dev.lanekeeper.testing.reference.ReferencePage;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** The producer tool's reference page is what the code says. */
class ReferenceTest {
  private static final String INTRODUCTION =
      """
      [README.md](README.md) explains how to send data. Every command also takes
      `--help`, `--version`, `--verbose` (stack traces) and `--config FILE`.

      - [Commands](#commands)
      - [Exit codes](#exit-codes)
      - [Options](#options)
      """;

  @Test
  void pageIsUpToDate() throws Exception {
    CommandSpec tool = ProducerTool.commandLine().getCommandSpec();

    new ReferencePage("producer-tool", INTRODUCTION)
        .section("Commands", CommandTable.of(tool))
        .section("Exit codes", ExitCodeTable.text())
        .section("Options", OptionTable.of(tool, Set.of()))
        .check(Path.of("reference.md"));
  }
}
