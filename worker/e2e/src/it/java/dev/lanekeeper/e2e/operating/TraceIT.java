package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.SpanCollector;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the packaged programs export traces as the OpenTelemetry variables specify. */
@ExtendWith(BrokerExtension.class)
class TraceIT {
  @TempDir Path folder = Path.of("");

  @Test
  void producerAndWorkerShareOneTracePerMessage(TestBroker broker) throws InterruptedException {
    broker.createTopic("trace", 2);
    broker.createGroup("trace", true);
    Programs programs = new Programs(folder, broker, "trace", "trace");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    TestLedger ledger = TestLedger.interleaved(2, 2, 2);
    try (SpanCollector collector = new SpanCollector()) {
      replay(broker, ledger, collector);
      List<String> sent = collector.traces("send trace");
      assertThat(sent).hasSize(4).doesNotHaveDuplicates();

      programs.stopAfter(
          ledger.size(), Fate.APPLIED, programs.faultyProcess(collector.variables(), database));
      for (String span : List.of("receive trace", "process trace", "settle trace")) {
        // A redelivered message has an additional span in its trace.
        assertThat(collector.traces(span)).as(span).hasSameElementsAs(sent);
      }
    }
    assertThat(database.balances()).isEqualTo(ledger.balances());
  }

  private void replay(TestBroker broker, TestLedger ledger, SpanCollector collector)
      throws InterruptedException {
    Map<String, String> variables = new HashMap<>(collector.variables());
    variables.put("OTEL_PROPAGATORS", "tracecontext, baggage, b3");
    ProgramResult result =
        JavaProcess.start(
                folder,
                variables,
                List.of(
                    "-jar",
                    Jars.producerTool().toString(),
                    "replay",
                    "--request-timeout=30s", // A repeated send would have its own trace.
                    "--endpoints",
                    broker.endpoints(),
                    "--topic",
                    "trace",
                    ledger.write(folder.resolve("ledger.csv")).toString()))
            .await(Duration.ofMinutes(1));
    assertThat(result.exitCode()).as(result.stderr()).isZero();
    assertThat(result.stderr()).containsOnlyOnce("ignoring b3 in OTEL_PROPAGATORS");
  }
}
