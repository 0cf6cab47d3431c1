package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A section of ops/README.md that begins with a symptom. Immutable. */
record Runbook(String anchor, String text) {
  private static final Path PAGE = Checkout.ROOT.resolve("ops/README.md");

  /** Matches a command in backticks, or on its own line with an optional trailing comment. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:`(?:java -jar )?(?:worker\\.jar )?|-jar worker\\.jar )"
              + "((?:brokers|groups|dead-letters|effects|verify|history|outbox) [^`#\\n]+)");

  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

  static List<Runbook> all() throws IOException {
    return Stream.of(Files.readString(PAGE).split("\n## "))
        .filter(section -> section.contains("**Symptom:**"))
        .map(section -> new Runbook(anchor(section.lines().findFirst().orElse("")), section))
        .toList();
  }

  private static String anchor(String title) {
    return title.toLowerCase(Locale.ROOT).replace(' ', '-');
  }

  static Runbook of(String anchor) throws IOException {
    return all().stream()
        .filter(runbook -> runbook.anchor().equals(anchor))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the runbook's commands in order, without the {@code java -jar worker.jar} prefix. */
  List<String> commands() {
    return COMMAND.matcher(text).results().map(found -> found.group(1).strip()).distinct().toList();
  }

  /**
   * Returns the arguments of the first command with the given prefix.
   *
   * @param values replacements for placeholders such as GROUP and FILE
   */
  String[] command(String start, Map<String, String> values) {
    List<String> found = commands().stream().filter(it -> it.startsWith(start)).toList();
    assertThat(found).as(start + " in the runbook " + anchor).isNotEmpty();
    return words(found.get(0), values);
  }

  /** Splits a command into arguments as a shell would, and replaces placeholders. */
  static String[] words(String command, Map<String, String> values) {
    return WORD.matcher(command)
        .results()
        .map(word -> Optional.ofNullable(word.group(1)).orElse(word.group()))
        .map(word -> values.getOrDefault(word, word))
        .collect(Collectors.toList())
        .toArray(String[]::new);
  }
}
