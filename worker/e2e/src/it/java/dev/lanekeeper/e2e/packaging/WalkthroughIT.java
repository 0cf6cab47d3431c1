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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pastes the commands of the manual's walkthroughs into shells, and compares the output of the
 * packaged jars with what the pages show. Only the ports differ from the pages.
 */
class WalkthroughIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern STEP =
      Pattern.compile("```sh\n([^`]+)```(?:\n```text\n([^`]+)```)?");

  /** Commands that run until the reader stops them. */
  private static final Pattern SERVER =
      Pattern.compile("local-broker\\.jar|worker\\.jar run(?! --until-idle)");

  /** Commands that only read, which a reader repeats if the worker has not finished yet. */
  private static final Pattern QUERY =
      Pattern.compile("(curl|.*worker\\.jar (orders|history|groups (list|explain))).*\n");

  private final List<Terminal> terminals = new ArrayList<>();

  @TempDir Path folder = Path.of("");

  @BeforeEach
  void linkTheCheckout() throws IOException {
    for (String module : List.of("worker", "producer-tool", "ops")) {
      Files.createSymbolicLink(folder.resolve(module), Checkout.ROOT.resolve(module));
    }
  }

  @AfterEach
  void closeTerminals() {
    terminals.forEach(Terminal::close);
  }

  @Test
  void readmePrintsWhatItShows() throws Exception {
    List<MatchResult> steps = steps("README.md", 6);
    follow(steps.subList(0, 4));
    Terminal pushWorker = terminals.get(terminals.size() - 1);
    follow(steps.subList(4, 5));
    pushWorker.close();
    follow(steps.subList(5, 6));
  }

  @Test
  @Tag("long")
  void storyOfOneOrderPrintsWhatItShows() throws Exception {
    follow(steps("README.md", 6).subList(0, 1));
    follow(steps("worker/docs/concepts.md", 9));
  }

  private static List<MatchResult> steps(String page, int stepCount) throws IOException {
    List<MatchResult> steps =
        STEP.matcher(Files.readString(Checkout.ROOT.resolve(page))).results().toList();
    assertThat(steps).hasSize(stepCount);
    return steps;
  }

  private void follow(List<MatchResult> steps) throws Exception {

    for (MatchResult step : steps) {
      String commands = step.group(1);
      String shown = Objects.requireNonNullElse(step.group(2), "");
      if (SERVER.matcher(commands).find()) {
        Terminal server = paste(commands);
        await().atMost(TIMEOUT).untilAsserted(() -> assertShows(server, shown));
      } else if (QUERY.matcher(commands).matches()) {
        await().atMost(TIMEOUT).pollInSameThread().untilAsserted(() -> run(commands, shown));
      } else {
        run(commands, shown);
      }
    }
  }

  private void run(String commands, String shown) throws IOException, InterruptedException {
    Terminal terminal = paste(commands);
    assertThat(terminal.awaitExit()).as(terminal.output()).isZero();
    assertShows(terminal, shown);
  }

  private Terminal paste(String commands) throws IOException {
    Map<String, String> environment = new HashMap<>(Map.of("LANEKEEPER_HTTP_PORT", "0"));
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
    return text.replace("127.0.0.1:8081", proxy().orElse("PROXY"))
        .replace("127.0.0.1:9464", lastPrinted("metrics at http://([^/]+)/").orElse("WORKER"));
  }

  private Optional<String> proxy() {
    return lastPrinted("ready endpoints=(\\S+) ");
  }

  private Optional<String> lastPrinted(String regex) {
    return terminals.stream()
        .flatMap(terminal -> Pattern.compile(regex).matcher(terminal.output()).results())
        .map(match -> match.group(1))
        .reduce((earlier, later) -> later);
  }
}
