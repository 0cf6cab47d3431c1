package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.program.help.HelpText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Every help text has complete sentences in even lines, and ends with two examples. */
public abstract class HelpTextsContract {
  private static final Pattern EXAMPLE = Pattern.compile("java -jar \\S+ ([^\n)>]+)");
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

  /** Lines that are no sentences: an option without its description, a usage, an example. */
  private final String noSentence;

  private final Function<String[], CommandLine> program;

  /**
   * @param program creates its command line for some arguments, with all commands if there are none
   * @param begin how lines of examples may begin, beside java
   */
  protected HelpTextsContract(Function<String[], CommandLine> program, String begin) {
    this.program = program;
    this.noSentence = "| +--\\S+|Usage: .*| +(java|" + begin + ") .*";
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 120})
  protected void linesAreFullUntilTheSentenceEnds(int width) {
    commands(wholeProgram())
        .forEach(command -> {
          String name = command.getCommandSpec().qualifiedName();
          List<String> lines = HelpText.of(command, width).lines().toList();
          for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            assertThat(line).as(name).hasSizeLessThanOrEqualTo(width);
            if (!line.matches(noSentence) && !line.matches(".*[.:]")) {
              String next = lines.get(i + 1).strip();
              assertThat(next).as(name + ": what follows \"" + line + "\"").isNotEmpty();
              assertThat(line + " " + next.split(" ")[0])
                  .as(name + ": this would have fitted into one line")
                  .hasSizeGreaterThan(width);
            }
          }
        });
  }

  @Test
  protected void briefHelpFitsAScreenAndTheCompleteOneBeginsLikeIt() {
    assertThat(commands(wholeProgram()))
        .allSatisfy(command -> {
          String brief = HelpText.brief(command, 80);
          String complete = HelpText.of(command, 80);
          assertThat(brief.lines())
              .hasSizeLessThanOrEqualTo(50)
              .last()
              .asString()
              .contains("--help");
          assertThat(brief).containsSubsequence("Example:", "java -jar");
          assertThat(complete)
              .startsWith(brief.substring(0, brief.indexOf("\n\n", brief.indexOf("Example:"))));
          assertThat(command.getCommandSpec().options())
              .filteredOn(option -> !option.hidden())
              .allSatisfy(option ->
                  assertThat(complete)
                      .containsPattern(
                          "(?m)^.{6}--(\\[no-])?" + option.longestName().substring(2)));
        });
  }

  /** Or a command line that begins with one would not find it. */
  @Test
  protected void commandsAreAddedByTheirNames() {
    assertThat(wholeProgram().getSubcommands())
        .allSatisfy((name, command) -> assertThat(command.getCommandName()).isEqualTo(name));
  }

  @Test
  protected void summariesAreOneSentence() {
    assertThat(commands(wholeProgram()))
        .allSatisfy(command ->
            assertThat(command.getCommandSpec().usageMessage().description()[0])
                .as(command.getCommandSpec().qualifiedName())
                .matches("[A-Z][^.]*(\\.jar[^.]*)?\\."));
  }

  @Test
  protected void eachEndsWithTwoExamplesThatAreUnderstood() {
    commands(wholeProgram())
        .forEach(command -> {
          String text = HelpText.of(command, 80).replaceAll("\\\\\n +", "");
          String examples = text.substring(text.indexOf("\nExamples:\n") + 1);
          List<String> found =
              EXAMPLE.matcher(examples).results().map(match -> match.group(1)).toList();
          assertThat(found).as(text).hasSize(2).allSatisfy(this::isUnderstood);
        });
  }

  /** With --help a command line is parsed, and not run. */
  private void isUnderstood(String example) {
    Stream<String> words =
        WORD.matcher(example)
            .results()
            .map(HelpTextsContract::word)
            .filter(it -> !it.equals("--help"));
    StringWriter err = new StringWriter();
    String[] arguments = Stream.concat(words, Stream.of("--help")).toArray(String[]::new);
    int code =
        new Program(Map.of(), new PrintWriter(new StringWriter()), new PrintWriter(err))
            .run(program.apply(arguments), arguments);
    assertThat(code).as(example + ": " + err).isZero();
  }

  private CommandLine wholeProgram() {
    return program.apply(new String[0]);
  }

  private static String word(MatchResult match) {
    return match.group(1) == null ? match.group(2) : match.group(1);
  }

  private static Stream<CommandLine> commands(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().flatMap(HelpTextsContract::commands));
  }
}
