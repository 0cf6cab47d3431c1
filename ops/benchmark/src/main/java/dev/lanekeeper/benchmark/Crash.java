package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.throughput.Contender;

/** The cases of the crash series, in the order in which they happen: the longest waits first. */
enum Crash {
  LISTENER_FROZEN(Contender.LISTENER, Fault.FREEZE),
  FIFO_KILLED(Contender.FIFO, Fault.KILL),
  LISTENER_KILLED(Contender.LISTENER, Fault.KILL),
  PULL_FROZEN(Contender.PULL_SINGLE, Fault.FREEZE, 15),
  PUSH_FROZEN(Contender.PUSH, Fault.FREEZE, 12),
  PUSH_KILLED(Contender.PUSH, Fault.KILL, 12),
  SIMPLE_FROZEN(Contender.SINGLE, Fault.FREEZE, 12),
  SIMPLE_KILLED(Contender.SINGLE, Fault.KILL, 12),
  PULL_KILLED(Contender.PULL_SINGLE, Fault.KILL, 5),
  PULL_RESTARTED(Contender.PULL_SINGLE, Fault.RESTART, 3),
  BATCH(Contender.PULL_BATCH, Fault.KILL),
  BATCH_PAUSED(Contender.PULL_BATCH, Fault.KILL);

  enum Fault {
    KILL,
    FREEZE,
    RESTART
  }

  final Contender contender;
  final Fault fault;
  final double maxWaitSeconds;

  Crash(Contender contender, Fault fault) {
    this(contender, fault, Double.POSITIVE_INFINITY);
  }

  Crash(Contender contender, Fault fault, double maxWaitSeconds) {
    this.contender = contender;
    this.fault = fault;
    this.maxWaitSeconds = maxWaitSeconds;
  }

  /** Returns false if the case measures throughput, and therefore needs the machine for itself. */
  boolean measuresWaits() {
    return contender != Contender.PULL_BATCH;
  }

  String label() {
    return contender.label()
        + switch (fault) {
          case KILL -> ", killed";
          case FREEZE -> ", frozen";
          case RESTART -> ", the only worker is killed; from ready";
        };
  }
}
