package dev.lanekeeper.benchmark.environment;

/** How messages are spread over message groups. */
public enum Distribution {
  UNIFORM,
  /**
   * The n-th group gets 1/n as many messages as the first, like a few big customers and many small
   * ones.
   */
  ZIPF
}
