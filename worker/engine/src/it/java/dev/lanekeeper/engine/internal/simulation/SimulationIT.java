package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.engine.internal.simulation.SeededHistory.Fault;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whole consumer groups through hours of faults, on brokers with RocketMQ's stock 16 retries or
 * fewer.
 */
class SimulationIT {
  @TempDir Path folder = Path.of("");

  /** The rows share the faults. With {@code -Plong}, each plays all of them. */
  @ParameterizedTest
  @CsvSource({
    "0, SIMPLE, defer-after, off",
    "1, PUSH, tags, wanted",
    "2, SIMPLE, messages-per-transaction, 8"
  })
  void consumerGroupRecoversFromEveryEpisode(int row, Mode mode, String setting, String value)
      throws Exception {
    long seed = TestOptions.seed(0);
    List<Fault> deck = new ArrayList<>(List.of(Fault.values()));
    Collections.shuffle(deck, new Random(seed));

    play(
        Setup.draw(mode, Map.of(setting, value), 3 * seed + row),
        3 * seed + row,
        TestOptions.isLong()
            ? deck
            : deck.subList(row * deck.size() / 3, (row + 1) * deck.size() / 3));
  }

  /** Many open calls can use up the deliveries of a message within seconds. */
  @Tag("long")
  @Test
  void pushWorkersWithManyQueuesStayWithinTheirBudget() throws Exception {
    play(
        new Setup(Mode.PUSH, Map.of(), 32, 2, Setup.STOCK_RETRIES, 1, 0),
        TestOptions.seed(0),
        List.copyOf(EnumSet.range(Fault.KILL, Fault.DATABASE_DOWN_FOR_ONE)));
  }

  private void play(Setup setup, long seed, List<Fault> faults) throws Exception {
    Simulation.run(
        folder,
        setup,
        simulation -> {
          SeededHistory history = new SeededHistory(simulation, seed);
          long start = System.nanoTime();
          try {
            history.play(faults, TestOptions.duration(Duration.ZERO));
          } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError(
                "repeat with -Dtest.seed=" + TestOptions.seed(0) + "\n" + history, failure);
          }
          System.out.printf(
              "%s%nsimulated %s, %d times as fast as real time%n",
              history, simulation.elapsed(), simulation.nanoTime() / (System.nanoTime() - start));
        });
  }
}
