package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Suspends a worker during its external call until its lease expires. A second worker receives the
 * message, and then the first one resumes.
 */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class StoppedCallerIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir Path folder = Path.of("");

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void activeClaimPreventsASecondCall(TestBroker broker) throws Exception {
    try (Scenario scenario = new Scenario(folder, broker, "claim-alive", Duration.ofMinutes(5));
        JavaProcess other = scenario.suspendFirstAndStartOther();
        HealthWatch watch = HealthWatch.of(other)) {
      awaitMetric(watch, "lanekeeper_attempts_failed_total{kind=\"environment");
      scenario.first.resume();
      await().atMost(TIMEOUT).until(() -> scenario.inbox().size() == 1);
      awaitMetric(watch, "lanekeeper_messages_total{fate=\"duplicate");

      assertThat(scenario.endpoint.waiting()).isEqualTo(1);
      assertThat(scenario.effect()).singleElement().asString().startsWith("done 1 ");
      assertThat(scenario.inbox()).containsExactly("applied 1 effect 1");
      assertThat(scenario.first.stderr()).doesNotContain("effect claim lost", "ERROR");
      scenario.assertNothingIsHeldAndBothStopCleanly(other);
    }
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void expiredClaimReportsTheSecondCallAndDiscardsTheFirstResult(TestBroker broker)
      throws Exception {
    try (Scenario scenario = new Scenario(folder, broker, "claim-lost", Duration.ofSeconds(1));
        JavaProcess other = scenario.suspendFirstAndStartOther();
        HealthWatch watch = HealthWatch.of(other)) {
      await().atMost(TIMEOUT).until(() -> scenario.inbox().size() == 1);
      List<String> settled = scenario.effect();
      assertThat(settled).singleElement().asString().startsWith("done 3 ");
      other.awaitLog(TIMEOUT, "effect taken over: ");
      assertThat(watch.metric("lanekeeper_effects_total{outcome=\"called again")).isEqualTo(1);

      scenario.first.resume();
      await().atMost(TIMEOUT).until(() -> scenario.first.stderr().contains("effect claim lost: "));

      assertThat(scenario.endpoint.waiting()).isEqualTo(2);
      assertThat(scenario.endpoint.effects()).hasSize(1);
      assertThat(scenario.effect()).isEqualTo(settled);
      assertThat(scenario.inbox()).singleElement().asString().startsWith("applied");
      scenario.assertNothingIsHeldAndBothStopCleanly(other);
    }
  }

  private static void awaitMetric(HealthWatch worker, String start) {
    await().atMost(TIMEOUT).until(() -> worker.metric(start) > 0);
  }

  /**
   * Two workers and one message. The first worker makes the call and is suspended before the server
   * responds. The second worker receives the redelivery.
   */
  private static final class Scenario implements AutoCloseable {
    private final Endpoint endpoint = new Endpoint();
    private final LedgerDatabase database;
    private final Programs programs;
    private final Duration longestCall;
    private final JavaProcess first;

    Scenario(Path folder, TestBroker broker, String name, Duration longestCall) throws Exception {
      broker.createTopic(name, 1);
      broker.createGroup(name, true);
      database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
      this.programs = new Programs(folder, broker, name, name);
      this.longestCall = longestCall;
      try (Sender sender = new Sender(broker.endpoints(), name)) {
        sender.send("g", 1, "test.v1", "{}");
      }
      first = worker();
    }

    JavaProcess suspendFirstAndStartOther() throws InterruptedException {
      await().atMost(TIMEOUT).until(() -> endpoint.waiting() == 1);
      first.suspend();
      endpoint.release();
      return worker();
    }

    private JavaProcess worker() {
      return programs.reconcilingWorker(
          database,
          endpoint.url().resolve("/wait"),
          longestCall,
          Optional.empty(),
          "--on-unknown-effect",
          "again",
          "--defer-after", // A deferred message would not be redelivered.
          "off",
          "--receive-loops",
          "1",
          "--invisible-time",
          "10s");
    }

    private List<String> effect() {
      return database.query(
          "select state || ' ' || epoch || ' ' || owner || ' ' || result from effect");
    }

    private List<String> inbox() {
      return database.query("select fate || ' ' || attempts || ' ' || result from inbox");
    }

    private void assertNothingIsHeldAndBothStopCleanly(JavaProcess other)
        throws InterruptedException {
      assertThat(database.query("select event_id from held_message")).isEmpty();
      assertThat(database.query("select state from message_group")).containsExactly("open");
      first.terminate();
      other.terminate();
      assertThat(first.await(TIMEOUT).exitCode()).as(first.stderr()).isZero();
      assertThat(other.await(TIMEOUT).exitCode()).as(other.stderr()).isZero();
    }

    @Override
    public void close() {
      first.close();
      endpoint.close();
    }
  }
}
