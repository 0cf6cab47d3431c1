package dev.lanekeeper.testing;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.Outcome;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A process that applies messages to an embedded H2, with one thread per group, until it is killed.
 * For the first group, it prints the sequence found at startup and then each settled sequence.
 */
public final class H2Writer {
  private H2Writer() {}

  public static void main(String[] arguments) throws InterruptedException {
    int groups = Integer.parseInt(arguments[1]);
    ExecutorService threads = Executors.newFixedThreadPool(groups);
    try (ProcessingFixture fixture = new ProcessingFixture(DatabaseProduct.H2, arguments[0])) {
      for (int i = 0; i < groups; i++) {
        int number = i;
        threads.execute(() -> write(fixture, group(number), number == 0));
      }
      Thread.currentThread().join();
    }
  }

  /** Returns the name of the group with this zero-based number. */
  public static String group(int number) {
    return "group-" + number;
  }

  private static void write(ProcessingFixture fixture, String group, boolean printsProgress) {
    List<String> known = fixture.effects(group);
    long sequence = known.isEmpty() ? 0 : Long.parseLong(known.getLast());
    while (true) {
      if (printsProgress) {
        System.out.println(sequence);
      }
      sequence++;
      requireApplied(fixture.processWithRetries(Messages.sequenced(group, sequence)));
    }
  }

  /**
   * Halts unless the message was applied, so that it is not printed as settled. Attempts can time
   * out on a busy machine.
   */
  private static void requireApplied(Outcome outcome) {
    if (!(outcome instanceof Outcome.Applied)) {
      System.err.println(outcome);
      Runtime.getRuntime().halt(1);
    }
  }
}
