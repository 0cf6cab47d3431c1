package dev.lanekeeper.e2e.faults;

import dev.lanekeeper.core.fault.Step;
import java.util.List;
import java.util.Set;

/** A failure or an operator's action that occurs while messages are being processed. */
enum Fault {
  CRASH_AFTER_RECEIVE(Step.RECEIVED),
  CRASH_AFTER_LEASE_EXTENSION(Step.LEASE_EXTENDED),
  /** A worker records attempts in advance only after a crash. */
  CRASH_WHILE_RECOVERING(Step.DECODED, Step.GROUP_LOCKED, Step.ATTEMPT_RECORDED),
  CRASH_BEFORE_CALL(Step.EFFECT_CLAIMED),
  CRASH_AFTER_CALL(Step.EFFECT_CALLED),
  CRASH_BEFORE_HANDLER(Step.INBOX_WRITTEN),
  CRASH_AFTER_HANDLER(Step.HANDLER_RAN),
  CRASH_AFTER_COMMIT(Step.COMMITTED),
  CRASH_AFTER_ACKNOWLEDGEMENT(Step.ACKNOWLEDGED),
  CRASH_WHILE_DEFERRING(Step.DEFERRING, Step.DEFERRED, Step.DEFERRED_LOADED),
  CRASH_AFTER_HOLDING(Step.HELD),
  CRASH_WHILE_DRAINING(Step.DRAINED),
  CRASH_AFTER_PARKING(Step.PARKED),
  CRASH_WHILE_REDRIVING(Step.REDRIVEN),
  /** Kills one of two workers wherever it is. */
  KILL_WORKER,
  /** Kills a worker with an open transaction and deferred messages, beside a survivor. */
  KILL_IN_TRANSACTION,
  /** Freezes such a worker until the other has taken over, lets it join again, and kills it. */
  FREEZE_IN_TRANSACTION,
  RESTART_WORKER,
  /** Suspends a worker until its leases and claims have expired. */
  FREEZE_WORKER,
  /** Declares a worker gone while it runs, so that the other one takes its work. */
  SUSPECT_WORKER,
  /** A message ends each process that attempts it, until it has parked its group. */
  FATAL_MESSAGE,
  /** The same with one worker that defers nothing, so that only its own last stop can warn it. */
  FATAL_MESSAGE_ALONE,
  /** Holds a handler on a latch, in a transaction with as many groups as it can share. */
  BLOCK_HANDLER,
  /** A release that fails every message runs beside a healthy worker, and is rolled back. */
  BAD_RELEASE_ON_ONE,
  /** The same on both workers. */
  BAD_RELEASE_ON_BOTH,
  /** Many groups in a row have a broken message, and healthy ones follow. */
  BROKEN_RUN,
  /** A call takes all connections of its worker's pool for longer than any claim lasts. */
  EXHAUST_POOL,
  LOSE_ACKNOWLEDGEMENTS,
  /** A response with messages is lost, and so are those to the repeats of its call. */
  LOSE_RECEIVE_RESPONSE,
  /** The database stops answering a worker that has a lease and an open transaction. */
  SILENCE_DATABASE_FOR_ONE,
  /** Kills the worker that relays the follow-up events of both. */
  KILL_RELAY,
  /** That worker reaches its database, but its proxy stops answering. */
  SILENCE_PROXY_FOR_RELAY,
  /** The database commits, but the worker sees a broken connection. */
  LOSE_COMMIT_REPLIES,
  DELIVER_UNORDERED,
  KILL_BROKER,
  RESTART_BROKER,
  /** The broker loses its last messages, and gives their offsets to new ones. */
  TRUNCATE_BROKER,
  KILL_DATABASE,
  RESTORE_DATABASE,
  /** Pauses a message group until the next repair. */
  PAUSE_GROUP,
  PAUSE_CONSUMER,
  /** Resumes paused groups, and redrives, replaces or skips what has parked a group. */
  REPAIR;

  private final List<Step> steps;

  Fault(Step... steps) {
    this.steps = List.of(steps);
  }

  /** Returns the steps at which successive processes kill themselves. */
  List<Step> steps() {
    return steps;
  }

  boolean isPossibleIn(Setup setup) {
    if ((needsLeases() || this == SILENCE_PROXY_FOR_RELAY) && setup.pulls()) {
      return false;
    }
    return switch (setup.database()) {
      case H2 -> !steps.isEmpty(); // It has one worker, and no server.
      case MYSQL -> !needsOwnDatabaseServer(); // The tests cannot restart it.
      case POSTGRESQL, MARIADB -> true;
    };
  }

  private boolean needsLeases() {
    return Set.of(CRASH_AFTER_LEASE_EXTENSION, LOSE_RECEIVE_RESPONSE, SILENCE_DATABASE_FOR_ONE)
        .contains(this);
  }

  boolean needsOwnBroker() {
    return Set.of(
            KILL_BROKER,
            RESTART_BROKER,
            TRUNCATE_BROKER,
            LOSE_ACKNOWLEDGEMENTS,
            LOSE_RECEIVE_RESPONSE)
        .contains(this);
  }

  boolean needsOwnDatabaseServer() {
    return this == KILL_DATABASE || this == RESTORE_DATABASE;
  }
}
