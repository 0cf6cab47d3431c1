package dev.lanekeeper.producer.cli;

import java.util.Locale;

/** The action for an invalid record. */
enum OnError {
  /** Send nothing. */
  STOP,
  /** Skip an invalid record and the later records with its order id, and send all others. */
  SKIP_ORDER;

  /** Returns the name as it is written on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
