package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.Prometheus;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the queries of the dashboard's panels against a real Prometheus. */
@ExtendWith(BrokerExtension.class)
class DashboardIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Path DASHBOARD = Checkout.ROOT.resolve("ops/grafana/dashboard.json");

  @TempDir Path folder = Path.of("");

  @Test
  void everyPanelQueryHasDataWhenPrometheusScrapesAWorker(TestBroker shared) throws Exception {
    Tool program = Tool.onThePath("prometheus", "prometheus");
    LocalTestBroker broker = (LocalTestBroker) shared;
    broker.createTopic("dashboard", 2);
    broker.createGroup("dashboard", true);
    Programs programs = new Programs(folder, broker, "dashboard", "dashboard");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    TestLedger ledger = TestLedger.interleaved(40, 20, 1).withNote("pause:40"); // Half a minute.
    programs.replay(ledger);
    try (RunningProgram worker =
            programs.faultyWorker(database, "--name-server", broker.nameServer());
        HealthWatch health = HealthWatch.of(worker);
        Prometheus prometheus = Prometheus.start(program, folder, health.url())) {
      await()
          .atMost(TIMEOUT)
          .until(
              () -> prometheus.query("rate(lanekeeper_handler_seconds_count[8s]) > 0").size() > 0);
      assertThat(expressions()).hasSizeGreaterThan(30);
      List<String> empty = new ArrayList<>(expressions());
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> {
            empty.removeIf(expression -> prometheus.query(expression).size() > 0);
            assertThat(empty).isEmpty();
          });
    }
  }

  /** Returns the expressions as Grafana sends them when all workers are selected. */
  private static List<String> expressions() {
    List<String> expressions = new ArrayList<>();
    JsonNode dashboard = JsonMapper.shared().readTree(DASHBOARD.toFile());
    for (JsonNode panel : dashboard.path("panels")) {
      for (JsonNode target : panel.path("targets")) {
        expressions.add(
            target
                .path("expr")
                .asString()
                .replace("$__rate_interval", "8s")
                .replace("$job", ".*")
                .replace("$instance", ".*"));
      }
    }
    return expressions;
  }
}
