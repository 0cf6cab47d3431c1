package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every worker command that the runbooks show with arguments. */
class RunbookTest {
  private static final Path RUNBOOKS = Path.of("..", "ops", "README.md");

  /** Matches a command in backticks, or on its own line with an optional trailing comment. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:`(?:worker\\.jar )?|-jar worker\\.jar )"
              + "((?:groups|dead-letters|effects|verify) [a-z-]*[^`#\\n]* (?:-|[A-Z])[^`#\\n]*)");

  @TempDir Path folder = Path.of("");

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @AfterEach
  void close() {
    fixture.close();
  }

  static Stream<String> commands() throws IOException {
    return COMMAND
        .matcher(Files.readString(RUNBOOKS))
        .results()
        .map(found -> found.group(1).replace("--db URL", "").strip())
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void commandWorksAsWritten(String command) throws IOException {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    if (command.startsWith("groups pause") || command.startsWith("groups resume")) {
      run("groups redrive A --reason fixed");
    }
    if (command.startsWith("groups accept-head")) {
      fixture.process(sequenced("A", 1, "{\"corrected\":true}"));
    }
    if (command.contains("--all-conflicts")) {
      run("groups redrive A --reason fixed");
      fixture.process(sequenced("A", 1, "{\"other\":true}"));
    }
    if (command.startsWith("groups restart")) {
      run("groups redrive A --reason fixed");
      fixture.process(Messages.with(sequenced("A", 1), "CE_id", "reused"));
    }
    if (command.startsWith("groups resume")) {
      run("groups pause A --reason waiting");
    }

    if (command.startsWith("dead-letters discard")) {
      run("groups skip-head A --reason test");
    }

    CommandRun run = run(command);

    // The fixture has no receipts or effects, so commands for those parse but find nothing.
    boolean isGroupCommand = command.startsWith("groups") || command.startsWith("dead-letters");
    ExitCode expected = isGroupCommand ? ExitCode.OK : ExitCode.DATA;
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(expected.code());
  }

  private CommandRun run(String command) throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    String[] words =
        Runbook.words(
            command,
            Map.of("MESSAGE_GROUP", "A", "NAME", "A/1", "ID", "1", "FILE", file.toString()));
    return CommandRun.of(fixture, (_, _) -> Optional.empty(), words);
  }
}
