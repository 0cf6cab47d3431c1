package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.background;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.receive.IdleTimer;
import dev.lanekeeper.core.receive.ReceiveEvents;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.receive.order.OffsetExemption;
import dev.lanekeeper.core.receive.order.QueueOrder;
import dev.lanekeeper.core.receive.order.UnorderedReplay;
import dev.lanekeeper.core.restore.QueueHistory;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Brings a consumer's messages from the broker into its lanes. Thread-safe. */
final class Receiving {
  final Receiver receiver;
  final QueueOrder order;
  final IdleTimer idleTimer;
  private final Member member;
  private final UnorderedReplay replay;

  Receiving(
      WorkerScope scope,
      LaneScheduler lanes,
      QueueHistory history,
      OffsetExemption exemption,
      Supplier<Set<String>> goneWorkers,
      BrokerEvents brokerEvents,
      CircuitBreaker breaker) {
    ConsumerDefinition consumer = scope.consumer();
    SqlDatabase database = scope.database();
    boolean ownsQueues = consumer.settings().mode().ownsQueues();
    this.member = scope.member();
    this.order = new QueueOrder(database, member.consumerGroup(), consumer.topic(), brokerEvents);
    this.replay =
        new UnorderedReplay(
            member.id(), database.jdbi(), order, exemption, lanes, brokerEvents, scope.nanoTime());
    // A receiver that owns its queues knows whether they are locked.
    this.idleTimer =
        new IdleTimer(
            ownsQueues ? Duration.ZERO : consumer.receiveSettings().invisibleTime(),
            scope.nanoTime());
    var events = new ReceiveEvents(breaker, idleTimer, scope.faults(), Listeners.of(brokerEvents));
    var receivers = new ReceiverFactory(scope, lanes, order, history, goneWorkers, events);
    this.receiver = consumer.transport().receiver(receivers);
  }

  List<Task> tasks() {
    return List.of(
        background("unordered messages", UnorderedReplay.INTERVAL, replay)
            .onlyIf(this::hasUnorderedWork)
            .atStop(replay::finish),
        background("queue positions", SECOND, order::publish));
  }

  private boolean hasUnorderedWork() {
    // Also while the worker keeps a shipment, which may be waiting for these messages.
    return member.gate().state().processes()
        && !member.gate().has(Hindrance.EARLIER_RULES)
        && (member.has(Kind.UNORDERED) || order.storedCount() > 0);
  }
}
