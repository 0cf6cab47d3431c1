package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole consumer groups through hours of faults, on a broker with RocketMQ's stock 16 retries. */
class SimulationIT {
  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "1, mode, simple",
    "2, tags, wanted",
    "3, defer-after, off",
    "4, messages-per-transaction, 8"
  })
  void consumerGroupRecoversFromEveryEpisode(long number, String setting, String value)
      throws Exception {
    long seed = TestOptions.seed(0);
    Simulation.run(
        folder,
        Map.of(setting, value),
        simulation -> {
          SeededHistory history = new SeededHistory(simulation, seed + number);
          long start = System.nanoTime();
          try {
            history.play(TestOptions.duration(Duration.ofMinutes(30)));
          } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError("repeat with -Dtest.seed=" + seed + "\n" + history, failure);
          }
          System.out.printf(
              "%s%nsimulated %s, %d times as fast as real time%n",
              history, simulation.elapsed(), simulation.nanoTime() / (System.nanoTime() - start));
        });
  }
}
