package dev.lanekeeper.worker.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Each panel of the dashboard in ops/ queries only metrics that the worker exports. */
class DashboardFileIT {
  private static final Pattern METRIC = Pattern.compile("\\b(lanekeeper_[a-z_]+)");

  private final JsonNode dashboard =
      JsonMapper.shared().readTree(Path.of("..", "ops", "grafana", "dashboard.json").toFile());

  @Test
  void everyPanelHasATitleADescriptionAndAQuery() {
    assertThat(panels()).hasSizeGreaterThan(15);
    assertThat(panels())
        .allSatisfy(panel -> {
          assertThat(panel.path("title").asString()).isNotBlank();
          assertThat(panel.path("description").asString()).isNotBlank();
          assertThat(panel.path("targets")).isNotEmpty();
        });
    assertThat(panels()).extracting(panel -> panel.path("id").asInt()).doesNotHaveDuplicates();
  }

  @Test
  void everyMetricIsDocumented() throws Exception {
    String documented = Files.readString(Path.of("reference.md"));
    for (JsonNode panel : panels()) {
      for (JsonNode target : panel.path("targets")) {
        Matcher metric = METRIC.matcher(target.path("expr").asString());
        while (metric.find()) {
          String name = metric.group(1).replaceFirst("_bucket$", "");
          assertThat(documented).as(panel.path("title").asString()).contains("`" + name + "`");
        }
      }
    }
  }

  /** All workers of a job report the same number, and each job is another consumer group. */
  @ParameterizedTest
  @ValueSource(
      strings = {"groups", "held", "dead_letters", "backlog", "queues_blocked", "queues_unread"})
  void totalsAddJobsButNotTheirWorkers(String name, @TempDir Path folder) throws Exception {
    assertThat(expression(name)).startsWith("sum").contains("max by (job");
    assertTotal(name, "10", 52, folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"queues_blocked", "queues_unread"})
  void unknownJobDoesNotHideTheProblemsOfAnother(String name, @TempDir Path folder)
      throws Exception {
    assertTotal(name, "NaN", 42, folder);
  }

  private String expression(String name) {
    return dashboard.findValuesAsString("expr").stream()
        .filter(text -> text.contains("lanekeeper_" + name + "{"))
        .findFirst()
        .orElseThrow();
  }

  /** Two workers of one job report 42, and a worker of another job the given value. */
  private void assertTotal(String name, String other, int total, Path folder) throws Exception {
    Files.writeString(
        folder.resolve("totals.yml"),
        """
        tests:
          - interval: 1m
            input_series:
              - {series: 'METRIC{job="a", instance="1", state="parked"}', values: '42'}
              - {series: 'METRIC{job="a", instance="2", state="parked"}', values: '42'}
              - {series: 'METRIC{job="b", instance="3", state="parked"}', values: 'OTHER'}
            promql_expr_test:
              - {expr: 'max(PANEL)', eval_time: 0m, exp_samples: [{labels: '{}', value: TOTAL}]}
        """
            .replace("METRIC", "lanekeeper_" + name)
            .replace("OTHER", other)
            .replace("TOTAL", Integer.toString(total))
            .replace("PANEL", expression(name).replaceAll("\\$\\w+", ".*")));
    Tool.onThePath("promtool", "prometheus").run(folder, "test", "rules", "totals.yml");
  }

  private List<JsonNode> panels() {
    List<JsonNode> panels = new ArrayList<>();
    for (JsonNode panel : dashboard.path("panels")) {
      if (!panel.path("type").asString().equals("row")) {
        panels.add(panel);
      }
    }
    return panels;
  }
}
