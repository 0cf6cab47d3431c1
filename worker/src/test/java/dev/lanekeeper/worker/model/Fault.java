package dev.lanekeeper.worker.model;

/** A failure or an operator action that occurs while messages are being processed. */
enum Fault {
  NONE,
  KILL_WORKER,
  RESTART_WORKER,
  KILL_BROKER,
  RESTART_BROKER,
  KILL_DATABASE,
  RESTART_DATABASE,
  PAUSE_ORDER,
  RESUME_ORDERS,
  REDRIVE;

  /** Returns whether the fault can leave a recorded attempt unfinished. */
  boolean mayCostAnAttempt() {
    return this == KILL_WORKER || this == KILL_DATABASE || this == RESTART_DATABASE;
  }

  boolean kills() {
    return this == KILL_WORKER || this == KILL_BROKER || this == KILL_DATABASE;
  }

  /** Returns whether the fault starts or stops a process. */
  boolean takesSeconds() {
    return switch (this) {
      case NONE, PAUSE_ORDER, RESUME_ORDERS -> false;
      case KILL_WORKER,
          RESTART_WORKER,
          KILL_BROKER,
          RESTART_BROKER,
          KILL_DATABASE,
          RESTART_DATABASE,
          REDRIVE ->
          true;
    };
  }
}
