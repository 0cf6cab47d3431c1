package dev.lanekeeper.benchmark.environment;

import java.util.function.Supplier;
import org.apache.commons.math3.distribution.IntegerDistribution;
import org.apache.commons.math3.distribution.UniformIntegerDistribution;
import org.apache.commons.math3.distribution.ZipfDistribution;
import org.apache.commons.math3.random.JDKRandomGenerator;

/**
 * Generates ledger operations for many orders. The orders are interleaved, and each order's
 * operations are in sequence. Each order is a message group. Not thread-safe.
 */
public final class Operations {
  private static final int SEED = 20_261_130;

  private final long[] sequences;

  public Operations(int orders) {
    this.sequences = new long[orders];
  }

  /**
   * Returns a supplier that picks a random order and generates its next operation. All suppliers
   * use the same seed.
   */
  public Supplier<Operation> random(Distribution distribution) {
    JDKRandomGenerator random = new JDKRandomGenerator(SEED);
    IntegerDistribution orders =
        switch (distribution) {
          case UNIFORM -> new UniformIntegerDistribution(random, 1, sequences.length);
          case ZIPF -> new ZipfDistribution(random, sequences.length, 1);
        };
    return () -> next(orders.sample() - 1);
  }

  private Operation next(int order) {
    return new Operation("order-" + order, ++sequences[order]);
  }
}
