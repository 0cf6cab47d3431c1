package dev.lanekeeper.engine.internal.consumer;

import static dev.lanekeeper.engine.internal.consumer.Task.SECOND;
import static dev.lanekeeper.engine.internal.consumer.Task.background;
import static dev.lanekeeper.engine.internal.consumer.Task.urgent;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.TopicRoute;
import dev.lanekeeper.engine.internal.admin.BacklogReader;
import dev.lanekeeper.engine.internal.admin.BacklogWatch;
import dev.lanekeeper.engine.internal.admin.BlockedQueues;
import dev.lanekeeper.engine.internal.gate.Hindrance;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.process.FailureRun;
import dev.lanekeeper.engine.internal.process.HandlerWatchdog;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.receive.ReceiveSettings;
import dev.lanekeeper.engine.internal.settings.EngineSetting;
import dev.lanekeeper.engine.internal.store.consumer.BrokerWatch;
import dev.lanekeeper.engine.internal.store.consumer.PendingWork.Kind;
import dev.lanekeeper.engine.internal.store.group.GroupCounts;
import dev.lanekeeper.engine.internal.telemetry.BrokerEvents;
import dev.lanekeeper.engine.internal.telemetry.FailureReport;
import dev.lanekeeper.engine.internal.telemetry.Health;
import dev.lanekeeper.engine.internal.telemetry.HealthReport;
import dev.lanekeeper.engine.internal.telemetry.ProcessEvents;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Watches a consumer's handlers and brokers, for its probes, metrics and heartbeats. Thread-safe.
 */
final class HealthChecks {
  final Health health;
  final HealthReport report;
  private final ConsumerContext context;
  private final Processing processing;
  private final LaneScheduler lanes;

  HealthChecks(
      ConsumerContext context, Pipeline pipeline, LaneScheduler lanes, LossDetection losses) {
    Monitoring monitoring = context.monitoring();
    this.context = context;
    this.processing = pipeline.processing();
    this.lanes = lanes;
    this.health = monitoring.health;
    var brokers =
        new BrokerWatch(
            context.database().jdbi(),
            context.name(),
            context.topic(),
            () -> context.engine().route(context.definition()).flatMap(TopicRoute::brokersOf),
            monitoring.consumerEvents);
    BooleanSupplier isHalted = () -> !context.gate().state().expectsMessages();
    this.report =
        new HealthReport(
            monitoring.outages,
            new FailureReport(
                processing.failureRun(), health, ProcessInfo.host(), pipeline.rules()),
            context.gate(),
            brokers,
            context.nameServers().map(servers -> backlog(servers, brokers, losses, isHalted)),
            processing.watchdog(),
            monitoring.advice);
    ProcessEvents.registerGauges(monitoring.registry, processing, lanes::lanes, lanes::busy);
  }

  private BacklogWatch backlog(
      NameServers servers, BrokerWatch brokers, LossDetection losses, BooleanSupplier isHalted) {
    ReceiveSettings settings = context.receiveSettings();
    BrokerEvents events = context.monitoring().brokerEvents;
    var queues = new BlockedQueues(settings.invisibleTime(), context::nanoTime, events);
    var watch =
        new BacklogWatch(
            new BacklogReader(
                servers,
                settings.topic(),
                settings.consumerGroup(),
                context.settings().mode().ownsQueues()
                    && context.definition().kind() == HandlerKind.LISTENER),
            queues,
            isHalted,
            (states, start) -> {
              // A receiver that owns its queues reports their offsets after it has verified them.
              if (!context.settings().mode().ownsQueues() && !isHalted.getAsBoolean()) {
                losses.acknowledged(states, start);
              }
            });
    events.registerBacklogGauges(
        queues, watch::retryBacklog, () -> !brokers.missing().isEmpty(), settings.consumerGroup());
    return watch;
  }

  List<Task> tasks(Supplier<GroupCounts> counts, Standby standby) {
    var limits =
        HandlerWatchdog.Limits.of(context.settings().duration(EngineSetting.HANDLER_TIMEOUT));
    Runnable evaluateFailures =
        () -> processing.failureRun().evaluate(context.nanoTime(), counts.get().recoverable() > 0);
    BrokerWatch brokers = report.brokers();
    BooleanSupplier hasNews = context.hasNews();
    return List.of(
        urgent("hanging handlers", SECOND, () -> processing.watchdog().check(limits)).always(),
        urgent("liveness", SECOND, this::checkLiveness).always(),
        urgent(
                "failing messages",
                SECOND.dividedBy(2),
                evaluateFailures,
                report.failures()::update,
                this::gateFailures,
                standby)
            .atStop(evaluateFailures, SECOND),
        background("known brokers", SECOND.multipliedBy(2), brokers::update)
            .onlyIf(
                () -> context.member().has(Kind.MISSING_BROKER) || brokers.needsUpdate(hasNews)),
        background("the route", BrokerWatch.ROUTE_INTERVAL, brokers::readRoute)
            .always()
            .interruptible(),
        background(
                "the backlog",
                BacklogWatch.POLL_INTERVAL,
                () -> report.backlog().ifPresent(Runnable::run))
            .always()
            .interruptible());
  }

  private void gateFailures() {
    FailureRun run = processing.failureRun();
    boolean isFailing = run.isFailing();
    context.gate().set(Hindrance.FAILING, isFailing);
    context.gate().set(Hindrance.FAILING_SINCE_START, isFailing && !run.hasApplied());
  }

  private void checkLiveness() {
    lanes.lanes(); // Blocks if the lane scheduler is deadlocked, which fails the liveness probe.
    health.beat();
    health.setNeedsRestart(processing.watchdog().hasLostTooManyThreads());
  }
}
