package dev.lanekeeper.common.output;

/** How data is written to standard output. */
public enum OutputFormat {
  /** Aligned text for reading in a terminal. */
  TABLE,
  /** JSON for scripts. */
  JSON
}
