package dev.lanekeeper.benchmark.environment;

import java.util.Locale;

/**
 * The machine and its load during a benchmark run. Immutable.
 *
 * @param at when the run began
 * @param java version of the JVM
 * @param others share of the machine's processor time, from 0 to 1, that other programs used during
 *     the run
 */
public record Conditions(String at, int processors, long memoryGib, String java, double others) {
  private static final double MAX_FOREIGN_LOAD = 0.1;

  /**
   * Returns a one-line description for the caption of a result table. It includes a warning if
   * other programs used at least a tenth of the processor time.
   */
  public String text() {
    String machine =
        String.format(Locale.ROOT, "%d cores, %d GiB, JDK %s, %s", processors, memoryGib, java, at);
    return others < MAX_FOREIGN_LOAD
        ? machine
        : String.format(
            Locale.ROOT,
            "%s; **other programs used %.0f %% of the CPU: result invalid**",
            machine,
            others * 100);
  }
}
