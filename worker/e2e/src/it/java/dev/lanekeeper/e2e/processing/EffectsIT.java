package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.EffectWorkers;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Crashes workers before, during and after an external call to a real HTTP server. */
@ExtendWith(BrokerExtension.class)
class EffectsIT {
  private static final int GROUPS = 10;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir Path folder = Path.of("");

  /** The three workers run concurrently, each with a message that the others cannot receive. */
  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void crashesAroundTheCallProduceOneEffectPerMessage(TestBroker broker) throws Exception {
    try (Endpoint endpoint = new Endpoint()) {
      EffectWorkers workers = workers(broker, "effects", endpoint);
      workers.sendTwoEach(GROUPS);
      try (JavaProcess before = workers.dyingHttp(Step.EFFECT_CLAIMED, 1);
          JavaProcess during = workers.httpProcess("/stall");
          JavaProcess after = workers.dyingHttp(Step.EFFECT_CALLED, 1)) {
        workers.awaitCrashes(before, during, after);
      }
      try (RunningProgram last = workers.http("/")) {
        await().atMost(TIMEOUT).until(() -> workers.applied() == 2 * GROUPS);
        last.terminate();
        ProgramResult end = last.await(TIMEOUT);
        assertThat(end.exitCode()).as(end.stderr()).isZero();
        assertThat(end.stdout() + end.stderr()).doesNotContain(EffectWorkers.SECRET);
      }
      workers.assertOneEffectEach(2 * GROUPS);
      // Only the two calls that had reached the server were repeated, with the same key.
      assertThat(endpoint.requests())
          .hasSize(2 * GROUPS + 2)
          .allMatch(request -> request.headers().containsKey("webhook-signature"));
    }
  }

  /** The server does not need to deduplicate, because no call is repeated. */
  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void unknownEffectsAreReconciledWithoutASecondCall(TestBroker broker) throws Exception {
    try (Endpoint endpoint = new Endpoint()) {
      EffectWorkers workers = workers(broker, "effects-asked", endpoint);
      workers.sendTwoEach(GROUPS);
      try (JavaProcess before = workers.reconciling("/", Optional.of(Step.EFFECT_CLAIMED));
          JavaProcess during = workers.reconciling("/stall", Optional.empty());
          JavaProcess after = workers.reconciling("/", Optional.of(Step.EFFECT_CALLED))) {
        workers.awaitCrashes(before, during, after);
      }
      try (JavaProcess last = workers.reconciling("/", Optional.empty())) {
        await().atMost(TIMEOUT).until(() -> workers.applied() == 2 * GROUPS);
        assertThat(last.isAlive()).isTrue();
      }
      workers.assertOneEffectEach(2 * GROUPS);
      assertThat(endpoint.requests()).hasSize(2 * GROUPS);
      assertThat(endpoint.lookups()).isEqualTo(3);
    }
  }

  private EffectWorkers workers(TestBroker broker, String name, Endpoint endpoint)
      throws IOException {
    broker.createTopic(name, 8);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    return new EffectWorkers(folder, broker, name, name, database, endpoint);
  }
}
