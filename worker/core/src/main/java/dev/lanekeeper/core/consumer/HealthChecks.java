package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.SECOND;
import static dev.lanekeeper.core.consumer.Task.background;
import static dev.lanekeeper.core.consumer.Task.urgent;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.admin.BacklogReader;
import dev.lanekeeper.core.admin.BacklogWatch;
import dev.lanekeeper.core.admin.BlockedQueues;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.FailureRun;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.BrokerWatch;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import dev.lanekeeper.core.store.group.GroupCounts;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.core.telemetry.FailureReport;
import dev.lanekeeper.core.telemetry.Health;
import dev.lanekeeper.core.telemetry.HealthReport;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Watches a consumer's handlers and brokers, for its probes, metrics and heartbeats. Thread-safe.
 */
final class HealthChecks {
  final Health health;
  final HealthReport report;
  private final ConsumerDefinition consumer;
  private final Member member;
  private final Routine routine;
  private final TimeSource time;
  private final Processing processing;
  private final LaneScheduler lanes;

  HealthChecks(
      ConsumerDefinition consumer,
      Member member,
      SqlDatabase database,
      Processing processing,
      LaneScheduler lanes,
      LossDetection losses,
      Monitoring monitoring,
      Routine routine,
      TimeSource time) {
    this.consumer = consumer;
    this.member = member;
    this.routine = routine;
    this.time = time;
    this.processing = processing;
    this.lanes = lanes;
    this.health = monitoring.health;
    var brokers =
        new BrokerWatch(
            database.jdbi(),
            member.consumerGroup(),
            consumer.topic(),
            () -> consumer.route().flatMap(TopicRoute::brokersOf),
            monitoring.consumerEvents);
    BooleanSupplier isHalted = () -> !member.gate().state().expectsMessages();
    this.report =
        new HealthReport(
            monitoring.outages,
            new FailureReport(
                processing.failureRun(), health, ProcessInfo.host(), processing.rules()),
            member.gate(),
            brokers,
            consumer
                .nameServers()
                .map(
                    servers ->
                        backlog(servers, brokers, losses, isHalted, monitoring.brokerEvents)),
            processing.watchdog(),
            monitoring.advice);
    ProcessEvents.registerGauges(monitoring.registry, processing, lanes::lanes, lanes::busy);
  }

  private BacklogWatch backlog(
      NameServers servers,
      BrokerWatch brokers,
      LossDetection losses,
      BooleanSupplier isHalted,
      BrokerEvents events) {
    ReceiveSettings settings = consumer.receiveSettings();
    var queues = new BlockedQueues(settings.invisibleTime(), time::nanoTime, events);
    var watch =
        new BacklogWatch(
            new BacklogReader(
                servers,
                settings.topic(),
                settings.consumerGroup(),
                consumer.settings().mode().ownsQueues() && consumer.kind() == HandlerKind.LISTENER),
            queues,
            isHalted,
            (states, start) -> {
              // A receiver that owns its queues reports their offsets after it has verified them.
              if (!consumer.settings().mode().ownsQueues() && !isHalted.getAsBoolean()) {
                losses.acknowledged(states, start);
              }
            });
    events.registerBacklogGauges(
        queues, watch::retryBacklog, () -> !brokers.missing().isEmpty(), settings.consumerGroup());
    return watch;
  }

  List<Task> tasks(Supplier<GroupCounts> counts, Standby standby) {
    var limits = HandlerWatchdog.Limits.of(consumer.settings().get(CoreSettings.HANDLER_TIMEOUT));
    Runnable evaluateFailures =
        () -> processing.failureRun().evaluate(time.nanoTime(), counts.get().recoverable() > 0);
    BrokerWatch brokers = report.brokers();
    BooleanSupplier hasNews = routine.hasNews();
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
            .onlyIf(() -> member.has(Kind.MISSING_BROKER) || brokers.needsUpdate(hasNews)),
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
    member.gate().set(Hindrance.FAILING, isFailing);
    member.gate().set(Hindrance.FAILING_SINCE_START, isFailing && !run.hasApplied());
  }

  private void checkLiveness() {
    lanes.lanes(); // Blocks if the lane scheduler is deadlocked, which fails the liveness probe.
    health.beat();
    health.setNeedsRestart(processing.watchdog().hasLostTooManyThreads());
  }
}
