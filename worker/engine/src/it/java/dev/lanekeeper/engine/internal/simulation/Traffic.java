package dev.lanekeeper.engine.internal.simulation;

import java.util.Random;

/**
 * The ordinary messages of a {@link Simulation}. A few are slow, and a few are sent twice. Not
 * thread-safe.
 */
final class Traffic {
  static final int GROUPS = 16;

  private final Simulation simulation;
  private final Random random;

  Traffic(Simulation simulation, long seed) {
    this.simulation = simulation;
    this.random = new Random(seed);
  }

  /** Lets time pass, with a message every five seconds. */
  void pass(int seconds) {
    for (int second = 0; second < seconds; second++) {
      if (second % 5 == 0) {
        send(1);
      }
      simulation.step();
    }
  }

  void send(int count) {
    Setup setup = simulation.setup;
    for (int i = 0; i < count; i++) {
      String group = "order-" + random.nextInt(GROUPS);
      String id =
          simulation.send(
              group,
              random.nextInt(setup.maxBodyBytes()),
              random.nextInt(50) == 0 ? setup.slowSeconds() : 0);
      if (random.nextInt(10) == 0) {
        simulation.resend(group, id);
      }
    }
  }
}
