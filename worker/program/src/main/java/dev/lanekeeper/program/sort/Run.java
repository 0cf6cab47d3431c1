package dev.lanekeeper.program.sort;

import java.util.Arrays;

/** A cursor over sorted rows. Cursors are compared by their current rows. Not thread-safe. */
interface Run extends Comparable<Run> {
  /** Returns whether there is a current row. */
  boolean hasRow();

  /** Returns the current row. */
  long[] head();

  void advance();

  @Override
  default int compareTo(Run other) {
    return Arrays.compare(head(), other.head());
  }
}
