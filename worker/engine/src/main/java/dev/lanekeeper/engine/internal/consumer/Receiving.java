package dev.lanekeeper.engine.internal.consumer;

import static dev.lanekeeper.engine.internal.consumer.Task.SECOND;
import static dev.lanekeeper.engine.internal.consumer.Task.background;
import static dev.lanekeeper.engine.internal.consumer.Task.urgent;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.gate.Hindrance;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.message.BodyLimits;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.receive.GateKeeper;
import dev.lanekeeper.engine.internal.receive.IdleTimer;
import dev.lanekeeper.engine.internal.receive.OrderFilter;
import dev.lanekeeper.engine.internal.receive.PositionReporter;
import dev.lanekeeper.engine.internal.receive.PullClient;
import dev.lanekeeper.engine.internal.receive.PullDispatcher;
import dev.lanekeeper.engine.internal.receive.ReceiveEvents;
import dev.lanekeeper.engine.internal.receive.ReceiveSettings;
import dev.lanekeeper.engine.internal.receive.Receiver;
import dev.lanekeeper.engine.internal.receive.Recovery;
import dev.lanekeeper.engine.internal.receive.order.OffsetExemption;
import dev.lanekeeper.engine.internal.receive.order.QueueOrder;
import dev.lanekeeper.engine.internal.receive.order.UnorderedReplay;
import dev.lanekeeper.engine.internal.restore.LossGuard;
import dev.lanekeeper.engine.internal.restore.QueueHistory;
import dev.lanekeeper.engine.internal.schema.Schema;
import dev.lanekeeper.engine.internal.store.consumer.PendingWork.Kind;
import dev.lanekeeper.engine.internal.store.inbox.Inbox;
import dev.lanekeeper.engine.internal.telemetry.Metric;
import dev.lanekeeper.engine.internal.trace.MessageTraces;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Brings a consumer's messages from the broker into its lanes, and pauses that when necessary.
 * Thread-safe.
 */
final class Receiving {
  final Receiver receiver;
  final QueueOrder order;
  final IdleTimer idleTimer;
  final Optional<Handover> handover;
  private final ConsumerContext context;
  private final Membership membership;
  private final UnorderedReplay replay;
  private final Recovery recovery;
  private final GateKeeper keeper;

  Receiving(
      ConsumerContext context,
      Pipeline pipeline,
      LaneScheduler lanes,
      Membership membership,
      LossGuard guard) {
    Monitoring monitoring = context.monitoring();
    SqlDatabase database = context.database();
    boolean ownsQueues = context.settings().mode().ownsQueues();
    this.context = context;
    this.membership = membership;
    this.order = new QueueOrder(database, context.name(), context.topic(), monitoring.brokerEvents);
    this.replay =
        new UnorderedReplay(
            context.member().id(),
            database.jdbi(),
            order,
            new OffsetExemption(pipeline.decoder(), pipeline.rules().sequences()),
            lanes,
            monitoring.brokerEvents,
            context::nanoTime);
    // A receiver that owns its queues knows whether they are locked.
    this.idleTimer =
        new IdleTimer(
            ownsQueues ? Duration.ZERO : context.receiveSettings().invisibleTime(),
            context::nanoTime);
    Receiver.Parts parts = parts(lanes, guard, pipeline.traces());
    this.receiver =
        context
            .definition()
            .transport()
            .receiver(context, parts, () -> pullParts(parts, guard, pipeline.decoder()));
    this.recovery =
        new Recovery(
            context.gate(),
            monitoring.processingBreaker,
            () -> lanes.busy() > 0 || receiver.awaitsRedelivery(),
            () -> probe(database, pipeline.processing()),
            time ->
                database
                    .reading()
                    .withHandle(
                        handle -> new Inbox().hasAppliedWithin(handle, context.name(), time)),
            context::nanoTime);
    this.keeper =
        new GateKeeper(
            context.gate(), receiver, lanes, monitoring.receiveBreaker::failed, context::nanoTime);
    this.handover =
        ownsQueues
            ? Optional.of(
                new Handover(
                    context,
                    membership.heartbeat,
                    lanes,
                    pipeline.processing().deferrals(),
                    receiver))
            : Optional.empty();
    Metric.UNORDERED_STORED.gauge(monitoring.registry, order::storedCount);
  }

  private Receiver.Parts parts(LaneScheduler lanes, LossGuard guard, MessageTraces traces) {
    BrokerConnection broker = context.engine().requireBroker();
    ReceiveSettings settings = context.receiveSettings();
    var events =
        new ReceiveEvents(
            context.monitoring().receiveBreaker,
            idleTimer,
            context.faults(),
            Listeners.of(context.monitoring().brokerEvents));
    var filter =
        new OrderFilter(
            order,
            lanes::isHalted,
            settings.invisibleTime(),
            context.scheduler().timer(),
            context::nanoTime,
            events);
    return new Receiver.Parts(
        broker.clientConfiguration(),
        ClientStart.ofConsumer(broker, settings.topic(), settings.consumerGroup()),
        settings,
        BodyLimits.received(context.engine().consumerCount()),
        new PositionReporter(filter, guard),
        lanes,
        context.gate(),
        context::nanoTime,
        events,
        traces,
        context.onFatal());
  }

  private PullClient.Parts pullParts(Receiver.Parts parts, LossGuard guard, Decoder decoder) {
    var history =
        new QueueHistory(
            context.database().jdbi(), guard, decoder, context.monitoring().consumerEvents);
    return new PullClient.Parts(
        context.nameServers().orElseThrow(),
        context.definition().subscriptions(),
        context.member().id(),
        membership.peers::gone,
        new PullDispatcher(parts, order, history),
        context.scheduler());
  }

  /** Throws unless the database accepts writes and its schema is complete. */
  private void probe(SqlDatabase database, Processing processing) {
    membership.requireHeartbeats();
    database.jdbi().useHandle(handle -> handle.execute("select 1"));
    new Schema(database).requireComplete();
    processing.pendingWrites().flush();
  }

  void start() {
    keeper.start();
  }

  List<Task> tasks() {
    return List.of(
        urgent("the gate", SECOND.dividedBy(10), keeper).always().interruptible(),
        urgent("recovery", SECOND.dividedBy(10), recovery).always().interruptible(),
        background("unordered messages", UnorderedReplay.INTERVAL, replay)
            .onlyIf(this::hasUnorderedWork)
            .atStop(replay::finish),
        background("queue positions", SECOND, order::publish));
  }

  private boolean hasUnorderedWork() {
    // Also while the worker keeps a batch, which may be waiting for these messages.
    return context.gate().state().processes()
        && !context.gate().has(Hindrance.EARLIER_RULES)
        && (context.member().has(Kind.UNORDERED) || order.storedCount() > 0);
  }
}
