package dev.lanekeeper.e2e.faults;

/**
 * One event of a history. Immutable.
 *
 * @param number its place in its group, from 1
 * @param isSequenced whether the message carries that number
 * @param instruction the body, for {@code ModelHandler}; {@link #CALL}, {@link #AWAIT} and {@link
 *     #EXHAUST_POOL} still lack their argument
 */
record Event(String group, int number, boolean isSequenced, String instruction, Repair repair) {

  static final String APPLY = "apply";
  static final String CALL = "call";
  static final String AWAIT = "await";
  static final String EXHAUST_POOL = "exhaust-pool";

  /** What an operator does after the event has parked its group. */
  enum Repair {
    /** The event must not park its group. */
    NONE,
    FIX_AND_REDRIVE,
    REPLACE,
    SKIP
  }

  String id() {
    return group + "#" + number;
  }
}
