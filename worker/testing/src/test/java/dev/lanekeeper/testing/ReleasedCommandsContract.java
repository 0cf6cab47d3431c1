package dev.lanekeeper.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Calls of a released version still work: commands and options are added, and never changed. */
public abstract class ReleasedCommandsContract {
  private static final String REQUIRED = " required";
  private static final Pattern FIRST_COLUMN = Pattern.compile("(?m)^\\| `([^`]+)`");

  private final CommandSpec program;
  private final List<String> released;

  /**
   * @param program today's
   * @param list what the released version had, as {@link #lines} writes it
   */
  protected ReleasedCommandsContract(CommandLine program, InputStream list) throws IOException {
    this.program = program.getCommandSpec();
    try (list) {
      this.released = new String(list.readAllBytes(), UTF_8).lines().toList();
    }
  }

  /** Whether a line of the list is not true any more, for a reason that the test gives. */
  protected boolean isReplaced(String line) {
    return false;
  }

  @Test
  protected void everyCommandOptionAndDefaultIsStillThere() {
    assertThat(lines(program).map(line -> line.replace(REQUIRED, "")))
        .containsAll(
            released.stream()
                .filter(line -> !isReplaced(line))
                .map(line -> line.replace(REQUIRED, ""))
                .toList());
  }

  @Test
  protected void nothingMoreIsRequired() {
    assertThat(
            lines(program)
                .filter(line -> line.endsWith(REQUIRED))
                .filter(line -> released.contains(line.substring(0, line.indexOf(" -")))))
        .isSubsetOf(released);
  }

  /** The build checks that today's page is current, so it stands for the program. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0", "1.1.0"
      })
  protected void everyNameInTheReleasedReferenceIsStillThere(String version) throws IOException {
    try (InputStream page =
        requireNonNull(getClass().getResourceAsStream("/released/" + version + "/reference.txt"))) {
      assertThat(names(Files.readString(Path.of("reference.md"))))
          .containsAll(names(new String(page.readAllBytes(), UTF_8)));
    }
  }

  /**
   * Returns the commands, options, metrics and log events in the first column of a page's tables.
   */
  private static List<String> names(String page) {
    return FIRST_COLUMN.matcher(page).results().map(name -> name.group(1)).toList();
  }

  /** Returns one line per command, and one per option name with its default. */
  private static Stream<String> lines(CommandSpec command) {
    String name = command.qualifiedName();
    return Stream.of(
            Stream.of(name),
            command.args().stream().flatMap(argument -> lines(name, argument)),
            command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .flatMap(ReleasedCommandsContract::lines))
        .flatMap(lines -> lines);
  }

  private static Stream<String> lines(String command, ArgSpec argument) {
    Stream<String> names = Stream.of("--");
    String value = argument.arity().max() == 0 ? "" : "=VALUE";
    if (argument instanceof OptionSpec option) {
      names = Arrays.stream(option.names());
      value += option.negatable() ? " (or --no-...)" : "";
    }
    String byDefault = argument.defaultValue();
    if (byDefault != null) {
      value +=
          byDefault.equals(System.getProperty("user.name")) ? " (user)" : " (" + byDefault + ")";
    }
    String rest = value + (argument.required() ? REQUIRED : "");
    return names.map(name -> command + " " + name + rest);
  }
}
