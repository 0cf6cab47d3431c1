package dev.lanekeeper.core.config;

/** How a worker treats the checks of the broker, the database and its settings at startup. */
public enum Preflight {
  /** Refuse to start if a check finds that running would be unsafe. */
  ENFORCE,
  /** Log the findings, and start anyway. */
  WARN,
  /** Skip the checks. */
  OFF
}
