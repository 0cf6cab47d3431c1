package dev.lanekeeper.producer.generate;

import java.util.Random;

/**
 * Samples weighted indexes without replacement, in logarithmic time, using a Fenwick tree. Not
 * thread-safe.
 */
final class WeightedSampler {
  private final int[] tree;
  private final int highestBit;
  private int remaining;

  /**
   * @param weights how often each index can be drawn
   */
  WeightedSampler(int[] weights) {
    tree = new int[weights.length + 1];
    highestBit = Integer.highestOneBit(weights.length);
    for (int i = 0; i < weights.length; i++) {
      remaining += weights[i];
      tree[i + 1] += weights[i];
      int parent = (i + 1) + lowestBit(i + 1);
      if (parent < tree.length) {
        tree[parent] += tree[i + 1];
      }
    }
  }

  /** Draws an index and decrements its weight. */
  int sample(Random random) {
    int rest = random.nextInt(remaining);
    int position = 0;
    for (int step = highestBit; step > 0; step /= 2) {
      int next = position + step;
      if (next < tree.length && tree[next] <= rest) {
        position = next;
        rest -= tree[next];
      }
    }
    remaining--;
    for (int i = position + 1; i < tree.length; i += lowestBit(i)) {
      tree[i]--;
    }
    return position;
  }

  private static int lowestBit(int number) {
    return number & -number;
  }
}
