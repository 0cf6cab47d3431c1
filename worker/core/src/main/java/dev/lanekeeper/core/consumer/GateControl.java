package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.urgent;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.PendingWrites;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.receive.GateKeeper;
import dev.lanekeeper.core.receive.LeaseWatch;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.receive.Recovery;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.inbox.Inbox;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Halts and resumes a consumer as its gate demands, and ends its outages. Thread-safe. */
final class GateControl {
  private final SqlDatabase database;
  private final Membership membership;
  private final Recovery recovery;
  private final GateKeeper keeper;
  private final LeaseWatch leases;
  private volatile Optional<Instant> enforcedPause = Optional.empty();

  GateControl(
      WorkerScope scope,
      Receiver receiver,
      LaneScheduler lanes,
      Membership membership,
      PendingWrites pendingWrites,
      CircuitBreaker receiveBreaker,
      CircuitBreaker processingBreaker) {
    Gate gate = scope.member().gate();
    String name = scope.member().consumerGroup();
    this.database = scope.database();
    this.membership = membership;
    this.recovery =
        new Recovery(
            gate,
            processingBreaker,
            () -> lanes.busy() > 0 || receiver.awaitsRedelivery(),
            () -> probe(pendingWrites),
            period ->
                database.reading().withHandle(it -> new Inbox().hasAppliedWithin(it, name, period)),
            scope.nanoTime());
    this.keeper = new GateKeeper(gate, receiver, lanes, receiveBreaker::failed, scope.nanoTime());
    this.leases = new LeaseWatch(gate, membership::missesHeartbeats, receiver::giveUpLeases);
  }

  /** Throws unless the database accepts writes and its schema is complete. */
  private void probe(PendingWrites pendingWrites) {
    membership.requireHeartbeats();
    database.jdbi().useHandle(handle -> handle.execute("select 1"));
    new Schema(database).requireComplete();
    pendingWrites.flush();
  }

  void start() {
    keeper.start();
  }

  private void followGate() {
    Optional<Instant> seen = membership.pause.seenPause(); // Before the keeper reads the gate.
    keeper.run();
    enforcedPause = seen;
  }

  /** Returns the start of the pause for which the lanes and the receiver are halted. */
  Optional<Instant> enforcedPause() {
    return enforcedPause;
  }

  List<Task> tasks() {
    return List.of(
        urgent("the gate", SECOND.dividedBy(10), this::followGate).always().interruptible(),
        urgent("recovery", SECOND.dividedBy(10), recovery).always().interruptible(),
        urgent("leases", LeaseWatch.INTERVAL, leases).always());
  }
}
