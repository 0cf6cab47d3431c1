package dev.lanekeeper.core.telemetry;

import java.util.OptionalLong;

/** Converts figures that may be unknown to the values of gauges, where unknown is NaN. */
public final class Gauges {

  private Gauges() {}

  static double exact(OptionalLong figure) {
    return figure.isPresent() ? (double) figure.getAsLong() : Double.NaN;
  }

  /**
   * Returns a figure of which a part may be unknown. A known part above zero is returned, so that
   * its alert still fires.
   */
  public static double atLeast(double knownPart, boolean isComplete) {
    return isComplete || knownPart > 0 ? knownPart : Double.NaN;
  }
}
