package dev.lanekeeper.common;

/** The kind of an expected failure. Each front end decides how to report it. */
public enum ErrorCategory {
  /** An argument or a setting is invalid by itself. */
  USAGE,
  /** The input data is wrong, or a check of the data failed. */
  DATA,
  /** The broker, the database or another service does not answer. */
  UNAVAILABLE,
  /** A safety check has thrown an exception, so its result is unknown. */
  INCONCLUSIVE,
  /** Lanekeeper has a bug. */
  SOFTWARE,
  /** Reading or writing a file failed. */
  IO,
  /** Part of the work is done, and a repetition finishes it. */
  TEMPORARY,
  /** A setting does not fit the others, the broker or the database. */
  CONFIGURATION
}
