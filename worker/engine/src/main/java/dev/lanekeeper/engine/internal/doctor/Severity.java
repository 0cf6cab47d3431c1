package dev.lanekeeper.engine.internal.doctor;

import java.util.Locale;

/** The severity of a finding, in ascending order. */
public enum Severity {
  /** The check passed. */
  OK,
  /** Information, or something that must be checked manually as the finding describes. */
  NOTE,
  /** The worker can run, but is degraded or will have problems later. */
  WARNING,
  /** A dependency of the worker is unreachable. */
  UNREACHABLE,
  /** Starting the worker would risk losing messages or their order. */
  ERROR;

  /** Returns whether a worker may start despite a finding of this severity. */
  public boolean allowsStart() {
    return compareTo(UNREACHABLE) < 0;
  }

  /** Returns the name used in output. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
