package dev.lanekeeper.core.store.sql;

/** The kinds of database failures that a message does not cause. */
public enum EnvironmentFailure {
  /** The database accepts no work at present. */
  UNAVAILABLE,
  /** Another transaction held a lock. */
  CONTENTION,
  /** A table was altered, or a type replaced, after the connection had prepared the statement. */
  TABLE_CHANGED,
  /** The statement or the transaction exceeded a timeout or a similar limit, or was cancelled. */
  TIMEOUT
}
