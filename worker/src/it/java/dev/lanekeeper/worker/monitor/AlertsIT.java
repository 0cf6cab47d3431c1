package dev.lanekeeper.worker.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Each alert in ops/ has a runbook and a test case, and queries only existing metrics. */
class AlertsIT {
  private static final Path PROMETHEUS = Path.of("..", "ops", "prometheus");
  private static final Pattern METRIC = Pattern.compile("\\b(lanekeeper_[a-z_]+)");
  private static final Pattern DOCUMENTED_METRIC = Pattern.compile("`(lanekeeper_[a-z_]+)`");

  private final YAMLMapper yaml = new YAMLMapper();

  @Test
  void eachAlertHasASeverityAndASectionOfTheRunbook() throws IOException {
    Set<String> sections =
        Files.readAllLines(Path.of("..", "ops", "README.md")).stream()
            .filter(line -> line.startsWith("## "))
            .map(line -> line.substring(3).toLowerCase(Locale.ROOT).replace(' ', '-'))
            .collect(Collectors.toSet());
    assertThat(alerts()).hasSizeGreaterThan(10);
    for (JsonNode rule : alerts()) {
      String runbook = rule.path("annotations").path("runbook").asString();
      assertThat(runbook).startsWith("ops/README.md#");
      assertThat(sections).contains(runbook.substring(runbook.indexOf('#') + 1));
      assertThat(rule.path("labels").path("severity").asString()).isIn("page", "ticket");
    }
  }

  @Test
  void eachAlertHasATestCase() throws IOException {
    JsonNode cases = cases("alerts_test.yml");
    assertThat(alerts())
        .extracting(rule -> rule.path("alert").asString())
        .containsExactlyInAnyOrderElementsOf(names(cases));
    assertThat(cases.valueStream())
        .allSatisfy(
            it -> assertThat(it.path("alert_rule_test").path(0).path("exp_alerts")).isNotEmpty());
  }

  @Test
  void metricsOfTheAlertsAreDocumented() throws IOException {
    Set<String> documented = matches(DOCUMENTED_METRIC, Files.readString(Path.of("reference.md")));
    Set<String> queried = new TreeSet<>();
    for (JsonNode rule : rules()) {
      queried.addAll(matches(METRIC, rule.path("expr").asString()));
    }
    assertThat(documented).containsAll(queried);
  }

  @Test
  void rulesPassTheirPromtoolTests() throws Exception {
    Tool promtool = Tool.onThePath("promtool", "prometheus");
    promtool.run(PROMETHEUS, "check", "rules", "alerts.yml");
    promtool.run(
        PROMETHEUS,
        "test",
        "rules",
        "alerts_test.yml",
        "first_scrape_test.yml",
        "failed_reading_test.yml");
  }

  @Test
  void eachAlertOnACounterIsTestedWithItsFirstValue() throws IOException {
    List<String> onCounters =
        alerts().stream()
            .filter(rule -> rule.path("expr").asString().matches("(?s).*(_total|:increase).*"))
            .map(rule -> rule.path("alert").asString())
            .toList();

    assertThat(onCounters).isNotEmpty().isSubsetOf(names(cases("first_scrape_test.yml")));
  }

  private JsonNode cases(String file) {
    return yaml.readTree(PROMETHEUS.resolve(file).toFile()).path("tests");
  }

  private static Set<String> names(JsonNode cases) {
    return cases.valueStream().map(it -> it.path("name").asString()).collect(Collectors.toSet());
  }

  private List<JsonNode> alerts() throws IOException {
    return rules().stream().filter(rule -> rule.has("alert")).toList();
  }

  private List<JsonNode> rules() throws IOException {
    return yaml.readTree(PROMETHEUS.resolve("alerts.yml").toFile())
        .path("groups")
        .valueStream()
        .flatMap(group -> group.path("rules").valueStream())
        .toList();
  }

  private static Set<String> matches(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    Set<String> found = new TreeSet<>();
    while (matcher.find()) {
      found.add(matcher.group(1));
    }
    return found;
  }
}
