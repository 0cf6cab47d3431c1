package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.program.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** What {@code generate-completion} prints, in a shell. */
@Timeout(60)
public abstract class CompletionContract {
  @TempDir private Path folder = Path.of("");

  private final Supplier<CommandLine> program;

  /** Takes a factory for the program's command line. */
  protected CompletionContract(Supplier<CommandLine> program) {
    this.program = program;
  }

  /** Picocli names the list of an option's values after the option's label. */
  @Test
  protected void optionsOfACommandHaveTheirValuesEachUnderItsOwnName() {
    requireOwnNames(program.get());
  }

  private static void requireOwnNames(CommandLine command) {
    assertThat(command.getCommandSpec().options())
        .filteredOn(option -> option.completionCandidates() != null)
        .extracting(OptionSpec::paramLabel)
        .as(command.getCommandName())
        .doesNotHaveDuplicates();
    command.getSubcommands().values().forEach(CompletionContract::requireOwnNames);
  }

  private Path script() throws IOException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new Program(Map.of(), new PrintWriter(out), new PrintWriter(err))
            .run(program.get(), "generate-completion");
    assertThat(code).as(err.toString()).isZero();
    return Files.writeString(folder.resolve("completion"), out.toString());
  }

  /** Returns bash's completions for the last word. Note that compopt works only interactively. */
  protected String offered(String... words) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "bash is not here");
    String line =
        "compopt() { :; }; source '%s'; COMP_WORDS=(%s); COMP_CWORD=%d; _complete_%s; echo ${COMPREPLY[@]}"
            .formatted(script(), String.join(" ", words), words.length - 1, words[0]);
    Process bash = new ProcessBuilder("/bin/bash", "-c", line).redirectErrorStream(true).start();
    bash.getOutputStream().close();
    String offered = new String(bash.getInputStream().readAllBytes(), UTF_8);
    assertThat(bash.waitFor(50, TimeUnit.SECONDS)).isTrue();
    return offered.strip();
  }
}
