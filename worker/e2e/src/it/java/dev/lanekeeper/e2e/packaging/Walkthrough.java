package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Pastes the commands of the manual's walkthroughs into shells, and compares the output of the
 * packaged jars with what the pages show. Only the ports differ from the pages. Not thread-safe.
 */
final class Walkthrough implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern STEP =
      Pattern.compile("```sh\n([^`]+)```(?:\n```text\n([^`]+)```)?");

  /** Commands that run until the reader stops them. */
  private static final Pattern SERVER =
      Pattern.compile("local-broker\\.jar|worker\\.jar run(?! --until-idle)|^node ");

  /** Commands that a reader can repeat if the worker has not finished, or has not responded. */
  private static final Pattern REPEATABLE =
      Pattern.compile(
          "(curl|psql .*'select|.*worker\\.jar (history|groups explain|groups redrive)).*\n");

  private final Path folder;
  private final List<Terminal> terminals = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>(Map.of("LANEKEEPER_HTTP_PORT", "0"));
  private final Map<String, String> actualAddresses = new HashMap<>();

  /** Makes an empty folder look like the project's. */
  Walkthrough(Path folder) throws IOException {
    this.folder = folder;
    for (String module : List.of("worker", "producer-tool", "ops")) {
      Files.createSymbolicLink(folder.resolve(module), Checkout.ROOT.resolve(module));
    }
  }

  /** Returns the blocks of commands of a page, each with the output that the page shows. */
  static List<MatchResult> steps(String page, int stepCount) throws IOException {
    List<MatchResult> steps =
        STEP.matcher(Files.readString(Checkout.ROOT.resolve(page))).results().toList();
    assertThat(steps).hasSize(stepCount);
    return steps;
  }

  /** Sets a variable for the following steps. */
  void export(String name, String value) {
    variables.put(name, value);
  }

  /** Replaces an address of the page in the following steps. */
  void useAddress(String shown, String actual) {
    actualAddresses.put(shown, actual);
  }

  void follow(List<MatchResult> steps) throws IOException, InterruptedException {
    for (MatchResult step : steps) {
      String commands = step.group(1);
      String shown = Objects.requireNonNullElse(step.group(2), "");
      if (SERVER.matcher(commands).find()) {
        Terminal server = paste(commands);
        await().atMost(TIMEOUT).untilAsserted(() -> assertShows(server, shown));
      } else if (REPEATABLE.matcher(commands).matches()) {
        await().atMost(TIMEOUT).pollInSameThread().untilAsserted(() -> run(commands, shown));
      } else {
        run(commands, shown);
      }
    }
  }

  /** Returns the terminal of the last step. */
  Terminal lastTerminal() {
    return terminals.getLast();
  }

  private void run(String commands, String shown) throws IOException, InterruptedException {
    Terminal terminal = paste(commands);
    assertThat(terminal.awaitExit()).as(terminal.output()).isZero();
    assertShows(terminal, shown);
  }

  private Terminal paste(String commands) throws IOException {
    Map<String, String> environment = new HashMap<>(variables);
    proxy().ifPresent(address -> environment.put("LANEKEEPER_ENDPOINTS", address));
    Terminal terminal =
        Terminal.start(
            folder,
            environment,
            "set -e\n"
                + withActualPorts(commands)
                    .replace("local-broker.jar", "local-broker.jar --port 0"));
    terminals.add(terminal);
    return terminal;
  }

  /** Asserts that the output has the shown lines in their order. An ellipsis matches any text. */
  private void assertShows(Terminal terminal, String shown) {
    String lines =
        withActualPorts(shown)
            .lines()
            .filter(line -> !line.equals("…"))
            .map(line -> "^" + Pattern.quote(line).replace("…", "\\E.*\\Q") + "$")
            .collect(Collectors.joining("(?s:.*)"));
    assertThat(terminal.output()).containsPattern(Pattern.compile(lines, Pattern.MULTILINE));
  }

  private String withActualPorts(String text) {
    String actual = text;
    for (Map.Entry<String, String> address : actualAddresses.entrySet()) {
      actual = actual.replace(address.getKey(), address.getValue());
    }
    return actual
        .replace("127.0.0.1:8081", proxy().orElse("PROXY"))
        .replace("127.0.0.1:9464", lastPrinted("metrics at http://([^/]+)/").orElse("WORKER"));
  }

  /** Returns the address of the local broker's proxy, once it has started. */
  Optional<String> proxy() {
    return lastPrinted("ready endpoints=(\\S+) ");
  }

  /** Returns the first group of the last match in the output of all steps. */
  Optional<String> lastPrinted(String regex) {
    return terminals.stream()
        .flatMap(terminal -> Pattern.compile(regex).matcher(terminal.output()).results())
        .map(match -> match.group(1))
        .reduce((_, later) -> later);
  }

  @Override
  public void close() {
    terminals.forEach(Terminal::close);
  }
}
