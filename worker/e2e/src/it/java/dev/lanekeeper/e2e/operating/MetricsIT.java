package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.Metric;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A running worker exports exactly the metrics of {@link Metric}. */
@ExtendWith(BrokerExtension.class)
class MetricsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Pattern TYPE = Pattern.compile("# TYPE (lanekeeper_\\S+) (\\S+)");
  private static final Pattern SERIES = Pattern.compile("(lanekeeper_\\w+)(?:\\{(.*)})? \\S+");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"[^\"]*\"");

  @TempDir Path folder = Path.of("");

  @Test
  void scrapeHasTheDocumentedMetricsInAValidFormat(TestBroker broker) throws Exception {
    String name = "all-metrics";
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);

    try (RunningProgram worker =
            new Programs(folder, broker, name, name)
                .worker(database, "--name-server", broker.nameServer());
        HealthWatch health = HealthWatch.of(worker)) {
      await().atMost(TIMEOUT).until(health::isReady);
      String scrape = health.get("/metrics").body();

      assertMatchesTheEnum(scrape);
      assertPromtoolAccepts(scrape);
    }
  }

  private static void assertMatchesTheEnum(String scrape) {
    Map<String, String> types = new TreeMap<>();
    Map<String, TreeSet<String>> labels = new TreeMap<>();
    for (String line : scrape.lines().toList()) {
      Matcher type = TYPE.matcher(line);
      if (type.matches() && !type.group(1).endsWith("_seconds_max")) {
        types.put(type.group(1), type.group(2));
      }
      Matcher series = SERIES.matcher(line);
      if (series.matches()) {
        Matcher label = LABEL.matcher(Optional.ofNullable(series.group(2)).orElse(""));
        TreeSet<String> names =
            labels.computeIfAbsent(family(series.group(1)), _ -> new TreeSet<>());
        while (label.find()) {
          names.add(label.group(1));
        }
        names.remove("le"); // The label of histogram buckets.
      }
    }
    Map<String, String> documented = new TreeMap<>();
    for (Metric metric : Metric.values()) {
      documented.put(metric.prometheusName(), metric.type());
      assertThat(labels.get(metric.prometheusName()))
          .as(metric.prometheusName())
          .containsExactlyElementsOf(metric.labels());
    }
    assertThat(types).isEqualTo(documented);
  }

  /** Two Micrometer names break the naming rules. They are kept for compatibility. */
  private void assertPromtoolAccepts(String scrape) throws Exception {
    Tool.onThePath("promtool", "prometheus");
    Files.writeString(folder.resolve("metrics"), scrape);

    String complaints =
        Tool.onThePath("bash", "bash")
            .run(folder, "-c", "promtool check metrics <metrics || [ $? = 3 ]");

    assertThat(complaints.lines().map(line -> line.substring(0, line.indexOf(' '))))
        .isSubsetOf("process_cpu_time_ns_total", "system_cpu_count");
  }

  private static String family(String series) {
    return series.replaceFirst("_(bucket|count|sum|max)$", "");
  }
}
