package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.core.config.Mode;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * What stays the same throughout a {@link Simulation}. Immutable.
 *
 * @param retries the consumer group's {@code retryMaxTimes}
 * @param maxBodyBytes the size up to which the bodies of ordinary traffic are drawn
 * @param slowSeconds the time that the handler needs for a few of those messages
 */
record Setup(
    Mode mode,
    Map<String, String> settings,
    int queues,
    int workers,
    int retries,
    int maxBodyBytes,
    int slowSeconds) {
  /** The memory for received bodies: a thousandth of what the heap of our manifest gives. */
  static final int RECEIVE_BYTES = 6_000;

  static final int STOCK_RETRIES = 16;

  static Setup draw(Mode mode, Map<String, String> settings, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return new Setup(
        mode,
        settings,
        oneOf(random, 4, 8, 32, 64),
        oneOf(random, 2, 2, 3),
        oneOf(random, 5, 10, STOCK_RETRIES, STOCK_RETRIES),
        oneOf(random, 1, 400, 4_000),
        oneOf(random, 0, 2, 25));
  }

  private static int oneOf(SplittableRandom random, int... values) {
    return values[random.nextInt(values.length)];
  }
}
