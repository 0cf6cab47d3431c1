package dev.lanekeeper.engine.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.config.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Holds the takeovers to the waits in worker/docs/failures.md, on a clock that no busy machine
 * disturbs. One worker fails during a message, and the other must apply that and its successor.
 */
class PromisedWaitsIT {
  /** The simulated broker answers once in a step, and each of the two messages needs a receive. */
  private static final Duration TWO_RECEIVES = Duration.ofSeconds(2);

  enum Takeover {
    KILL(10),
    FREEZE(10),
    NO_BROKER(10),
    NO_DATABASE(25);

    final Duration promise;

    Takeover(int seconds) {
      this.promise = Duration.ofSeconds(seconds);
    }
  }

  /** The worker has a lease if it defers nothing, and otherwise a claim on the deferred group. */
  static Stream<Arguments> takeovers() {
    return Stream.of(Mode.SIMPLE, Mode.PUSH)
        .flatMap(mode ->
            Stream.concat(
                Stream.of(Takeover.values()).map(fault -> Arguments.of(mode, fault, false)),
                Stream.of(Arguments.of(mode, Takeover.KILL, true))));
  }

  @ParameterizedTest
  @MethodSource("takeovers")
  void healthyWorkerContinuesInTime(Mode mode, Takeover fault, boolean defers, @TempDir Path folder)
      throws Exception {
    Map<String, String> settings = defers ? Map.of() : Map.of("defer-after", "off");
    Simulation.run(
        folder,
        new Setup(mode, settings, 4, 2, Setup.STOCK_RETRIES, 1, 0),
        simulation -> {
          SimulatedWorker victim = simulation.start(false);
          try {
            occupy(simulation, victim, defers);
            inflict(fault, victim);
            simulation.send("order");

            Duration wait = stepUntil(simulation, () -> simulation.pending().isEmpty());

            assertThat(wait).isLessThanOrEqualTo(fault.promise.plus(TWO_RECEIVES));
          } finally {
            victim.finishHandlers();
          }
        });
  }

  /** Gives the victim a message that lasts, and starts a healthy worker beside it. */
  private static void occupy(Simulation simulation, SimulatedWorker victim, boolean defers) {
    victim.extraTime = Duration.ofHours(1);
    simulation.send("order");
    stepUntil(simulation, victim::isHandlerRunning);
    victim.extraTime = Duration.ZERO;
    simulation.start(false);
    simulation.pass(Duration.ofSeconds(8));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            simulation.database.query("select event_id from deferred_message").size()
                == (defers ? 1 : 0));
  }

  private static void inflict(Takeover fault, SimulatedWorker victim) {
    switch (fault) {
      case KILL -> victim.kill();
      case FREEZE -> {
        victim.isBrokerDown = true; // Otherwise its handler's thread would still acknowledge.
        victim.setFrozen(true);
      }
      case NO_BROKER -> {
        victim.isBrokerDown = true;
        victim.finishHandlers();
      }
      case NO_DATABASE -> victim.pool.setCutOff(true); // The handler hangs, as if packets vanished.
    }
  }

  private static Duration stepUntil(Simulation simulation, BooleanSupplier condition) {
    Duration start = simulation.elapsed();
    while (!condition.getAsBoolean()) {
      assertThat(simulation.elapsed().minus(start)).isLessThan(Duration.ofMinutes(2));
      simulation.step();
    }
    return simulation.elapsed().minus(start);
  }
}
