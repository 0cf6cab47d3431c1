package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.background;
import static dev.lanekeeper.core.consumer.Task.urgent;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.PendingWrites;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.receive.GateKeeper;
import dev.lanekeeper.core.receive.IdleTimer;
import dev.lanekeeper.core.receive.LeaseWatch;
import dev.lanekeeper.core.receive.ReceiveEvents;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.receive.Recovery;
import dev.lanekeeper.core.receive.order.OffsetExemption;
import dev.lanekeeper.core.receive.order.QueueOrder;
import dev.lanekeeper.core.receive.order.UnorderedReplay;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Brings a consumer's messages from the broker into its lanes, and pauses that when necessary.
 * Thread-safe.
 */
final class Receiving {
  final Receiver receiver;
  final QueueOrder order;
  final IdleTimer idleTimer;
  final Optional<Handover> handover;
  private final Member member;
  private final Membership membership;
  private final UnorderedReplay replay;
  private final Recovery recovery;
  private final GateKeeper keeper;

  Receiving(
      ConsumerDefinition consumer,
      Member member,
      SqlDatabase database,
      OffsetExemption exemption,
      Deferrals deferrals,
      PendingWrites pendingWrites,
      LaneScheduler lanes,
      Membership membership,
      BrokerEvents brokerEvents,
      CircuitBreaker receiveBreaker,
      CircuitBreaker processingBreaker,
      FaultPoints faults,
      TimeSource time,
      BiFunction<QueueOrder, ReceiveEvents, ReceiverFactory> receivers) {
    boolean ownsQueues = consumer.settings().mode().ownsQueues();
    this.member = member;
    this.membership = membership;
    this.order = new QueueOrder(database, member.consumerGroup(), consumer.topic(), brokerEvents);
    this.replay =
        new UnorderedReplay(
            member.id(), database.jdbi(), order, exemption, lanes, brokerEvents, time::nanoTime);
    // A receiver that owns its queues knows whether they are locked.
    this.idleTimer =
        new IdleTimer(
            ownsQueues ? Duration.ZERO : consumer.receiveSettings().invisibleTime(),
            time::nanoTime);
    var events = new ReceiveEvents(receiveBreaker, idleTimer, faults, Listeners.of(brokerEvents));
    this.receiver = consumer.transport().receiver(receivers.apply(order, events));
    this.recovery =
        new Recovery(
            member.gate(),
            processingBreaker,
            () -> lanes.busy() > 0 || receiver.awaitsRedelivery(),
            () -> probe(database, pendingWrites),
            period ->
                database
                    .reading()
                    .withHandle(
                        handle ->
                            new Inbox().hasAppliedWithin(handle, member.consumerGroup(), period)),
            time::nanoTime);
    this.keeper =
        new GateKeeper(member.gate(), receiver, lanes, receiveBreaker::failed, time::nanoTime);
    this.handover =
        ownsQueues
            ? Optional.of(
                new Handover(
                    member.consumerGroup(),
                    database.reading(),
                    membership.heartbeat,
                    lanes,
                    deferrals,
                    receiver))
            : Optional.empty();
  }

  /** Throws unless the database accepts writes and its schema is complete. */
  private void probe(SqlDatabase database, PendingWrites pendingWrites) {
    membership.requireHeartbeats();
    database.jdbi().useHandle(handle -> handle.execute("select 1"));
    new Schema(database).requireComplete();
    pendingWrites.flush();
  }

  void start() {
    keeper.start();
  }

  List<Task> tasks() {
    return List.of(
        urgent("the gate", SECOND.dividedBy(10), keeper).always().interruptible(),
        urgent("recovery", SECOND.dividedBy(10), recovery).always().interruptible(),
        urgent(
                "leases",
                LeaseWatch.INTERVAL,
                new LeaseWatch(member.gate(), membership::missesHeartbeats, receiver::giveUpLeases))
            .always(),
        background("unordered messages", UnorderedReplay.INTERVAL, replay)
            .onlyIf(this::hasUnorderedWork)
            .atStop(replay::finish),
        background("queue positions", SECOND, order::publish));
  }

  private boolean hasUnorderedWork() {
    // Also while the worker keeps a batch, which may be waiting for these messages.
    return member.gate().state().processes()
        && !member.gate().has(Hindrance.EARLIER_RULES)
        && (member.has(Kind.UNORDERED) || order.storedCount() > 0);
  }
}
