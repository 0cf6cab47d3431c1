package dev.lanekeeper.worker.config;

/** The format of the log. */
public enum LogFormat {
  /** Plain text, for people. */
  PLAIN,
  /** One JSON object per line, for log collectors. */
  JSON
}
