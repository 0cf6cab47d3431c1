package dev.lanekeeper.producer.cli;

import java.util.Locale;

/** The action for an invalid record. */
enum OnError {
  /** Send nothing. */
  STOP,
  /** Skip each invalid order from its first invalid record, and send all other records. */
  SKIP_ORDER;

  /** Returns the name as it is written on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
