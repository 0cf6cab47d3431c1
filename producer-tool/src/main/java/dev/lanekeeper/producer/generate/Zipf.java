package dev.lanekeeper.producer.generate;

import java.util.Arrays;
import java.util.Random;

/** The Zipf distribution, in which the probability of rank n is proportional to 1 / n^s. */
final class Zipf {
  private Zipf() {}

  /** Distributes records randomly over orders, and returns each order's count, at least 1. */
  static int[] counts(int orders, int records, double skew, Random random) {
    double[] cumulativeWeights = new double[orders];
    double sum = 0;
    for (int i = 0; i < orders; i++) {
      sum += StrictMath.pow(i + 1, -skew); // StrictMath is reproducible on every machine.
      cumulativeWeights[i] = sum;
    }
    int[] counts = new int[orders];
    Arrays.fill(counts, 1);
    for (int i = orders; i < records; i++) {
      int found = Arrays.binarySearch(cumulativeWeights, random.nextDouble() * sum);
      counts[Math.min(found < 0 ? -found - 1 : found, orders - 1)]++;
    }
    return counts;
  }
}
