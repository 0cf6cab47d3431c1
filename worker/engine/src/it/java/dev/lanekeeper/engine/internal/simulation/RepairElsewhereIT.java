package dev.lanekeeper.engine.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.process.FailureRun;
import dev.lanekeeper.core.telemetry.LogEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A healthy worker applies the messages that have failed in another one. */
class RepairElsewhereIT {
  private static final String FAILING = "select id from worker where health like '%\"failing\"%'";
  private static final Duration ALERT_DELAY = Duration.ofMinutes(1);

  @Test
  void workerIsNoLongerFailingButStillNotReady(@TempDir Path folder) throws Exception {
    Simulation.run(
        folder,
        new Setup(Mode.SIMPLE, Map.of(), 4, 2, Setup.STOCK_RETRIES, 1, 0),
        simulation -> {
          SimulatedWorker failing = simulation.start(true);
          IntStream.range(0, FailureRun.MIN_GROUPS).forEach(i -> simulation.send("order-" + i));
          stepUntil(simulation, () -> !simulation.database.query(FAILING).isEmpty());

          simulation.start(false);
          stepUntil(simulation, () -> simulation.pending().isEmpty());
          stepUntil(simulation, () -> simulation.database.query(FAILING).isEmpty());

          assertThat(simulation.count(LogEvent.FAILING_ENDED)).isOne();
          assertThat(failing.isReady()).isFalse();
        });
  }

  @Test
  void badReleaseBesideAHealthyWorkerIsFailingLongEnoughForItsAlert(@TempDir Path folder)
      throws Exception {
    Simulation.run(
        folder,
        new Setup(Mode.SIMPLE, Map.of(), 4, 2, Setup.STOCK_RETRIES, 1, 0),
        simulation -> {
          simulation.start(true);
          IntStream.range(0, FailureRun.MIN_GROUPS).forEach(i -> simulation.send("order-" + i));
          stepUntil(simulation, () -> !simulation.database.query(FAILING).isEmpty());
          simulation.start(false);

          Duration lastQuiet = simulation.elapsed();
          while (simulation.elapsed().minus(lastQuiet).compareTo(ALERT_DELAY) <= 0) {
            assertThat(simulation.elapsed()).isLessThan(Duration.ofMinutes(4));
            simulation.send("order-at-" + simulation.elapsed().toSeconds());
            simulation.step();
            if (simulation.database.query(FAILING).isEmpty()) {
              lastQuiet = simulation.elapsed();
            }
          }
        });
  }

  private static void stepUntil(Simulation simulation, BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      assertThat(simulation.elapsed()).isLessThan(Duration.ofMinutes(5));
      simulation.step();
    }
  }
}
