package dev.lanekeeper.worker.cli;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.program.Listeners;
import dev.lanekeeper.program.StopSignal;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.broker.BrokerProbe;
import dev.lanekeeper.program.broker.ClientStart;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.tracing.MessageSpans;
import dev.lanekeeper.worker.backlog.BacklogWatch;
import dev.lanekeeper.worker.config.LifeOptions;
import dev.lanekeeper.worker.config.PoolOptions;
import dev.lanekeeper.worker.config.ProcessOptions;
import dev.lanekeeper.worker.config.ReceiveOptions;
import dev.lanekeeper.worker.config.RetentionOptions;
import dev.lanekeeper.worker.consumer.BrokerWatch;
import dev.lanekeeper.worker.consumer.ConsumerPauses;
import dev.lanekeeper.worker.consumer.ConsumerRules;
import dev.lanekeeper.worker.consumer.Rule;
import dev.lanekeeper.worker.consumer.WorkerHealth;
import dev.lanekeeper.worker.consumer.WorkerRow;
import dev.lanekeeper.worker.database.Schema;
import dev.lanekeeper.worker.fault.FaultPoints;
import dev.lanekeeper.worker.lane.LaneScheduler;
import dev.lanekeeper.worker.loss.LossSettings;
import dev.lanekeeper.worker.message.Decoder;
import dev.lanekeeper.worker.observe.BrokerMonitor;
import dev.lanekeeper.worker.observe.EventLog;
import dev.lanekeeper.worker.observe.GroupMetrics;
import dev.lanekeeper.worker.observe.Health;
import dev.lanekeeper.worker.observe.HealthReport;
import dev.lanekeeper.worker.observe.LaneMonitor;
import dev.lanekeeper.worker.observe.OutageLog;
import dev.lanekeeper.worker.observe.PauseLog;
import dev.lanekeeper.worker.observe.PurgeMetrics;
import dev.lanekeeper.worker.observe.ReceiveLog;
import dev.lanekeeper.worker.observe.ReceiveOutage;
import dev.lanekeeper.worker.observe.Registry;
import dev.lanekeeper.worker.observe.WorkerMetrics;
import dev.lanekeeper.worker.operate.WorkerSettings;
import dev.lanekeeper.worker.operate.request.RequestActions;
import dev.lanekeeper.worker.order.OffsetExemption;
import dev.lanekeeper.worker.process.CrashDetection;
import dev.lanekeeper.worker.process.HandlerWatchdog;
import dev.lanekeeper.worker.process.Processing;
import dev.lanekeeper.worker.receive.CircuitBreaker;
import dev.lanekeeper.worker.receive.IdleTimer;
import dev.lanekeeper.worker.receive.OrderFilter;
import dev.lanekeeper.worker.receive.PauseWatch;
import dev.lanekeeper.worker.receive.PositionReporter;
import dev.lanekeeper.worker.receive.PushReceiver;
import dev.lanekeeper.worker.receive.ReceiveFaultPoints;
import dev.lanekeeper.worker.receive.ReceiveListener;
import dev.lanekeeper.worker.receive.ReceiveSettings;
import dev.lanekeeper.worker.receive.Receiver;
import dev.lanekeeper.worker.receive.Recovery;
import dev.lanekeeper.worker.receive.SimpleReceiver;
import dev.lanekeeper.worker.retention.Purge;
import dev.lanekeeper.worker.retention.Retention;
import dev.lanekeeper.worker.store.Dialect;
import dev.lanekeeper.worker.trace.MessageTraces;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.rocketmq.client.apis.ClientConfiguration;

/**
 * The composition root: puts the parts of a worker together by hand. Nothing runs before {@link
 * WorkerRuntime} starts it.
 */
final class WorkerParts {
  final StopSignal stopSignal = new StopSignal();
  final Health health;
  final ScheduledExecutorService timer = Threads.timer();
  final PrometheusMeterRegistry registry;
  final WorkerMetrics metrics;
  final Database database;
  final Processing processing;
  final PeriodicTasks tasks;
  final RequestTasks requests;
  final Optional<PurgeTask> purge;
  final LaneScheduler lanes;
  final HandlerWatchdog.Limits handlerLimits;
  final Receiver receiver;
  final OrderTask order;
  final LossTask loss;
  final IdleTimer idleTimer;
  final PauseWatch pause;
  final Heartbeat heartbeat;
  final CircuitBreaker settling;
  final CircuitBreaker receiving;
  final Recovery recovery;
  final Optional<BacklogWatch> backlog;
  final String description;
  private final HealthReport healthReport;

  WorkerParts(
      Database database,
      MessageHandler handler,
      List<String> handlers,
      BrokerOptions broker,
      ReceiveOptions receive,
      ProcessOptions process,
      RetentionOptions retention,
      LifeOptions life,
      MessageSpans spans) {
    MessageTraces traces = new MessageTraces(spans, receive.group());
    FaultPoints faults = FaultPoints.ofThisProcess();
    this.database = database;
    ClientConfiguration client = broker.clientConfiguration();
    ConsumerRules consumerRules =
        WorkerRules.adopt(
            database.jdbi(),
            receive.group(),
            process.configuredRules().with(Rule.TAGS, String.join(",", receive.tags())));
    Decoder decoder = new Decoder(receive.group(), consumerRules.keys());
    Processing.Rules rules = process.rules(receive.group(), handler, consumerRules.sequences());
    ReceiveSettings settings = receive.settings();
    String mode = receive.mode().name().toLowerCase(Locale.ROOT);
    this.registry = Registry.create(database.dataSource(), ProcessInfo.version(), mode);
    this.metrics = new WorkerMetrics(registry, Clock.systemUTC(), System::nanoTime);
    OutageLog outageLog = new OutageLog();
    this.settling =
        new CircuitBreaker(
            CircuitBreaker.Side.SETTLING, life.outageThreshold(), System::nanoTime, outageLog);
    this.receiving =
        new CircuitBreaker(
            CircuitBreaker.Side.RECEIVING, life.outageThreshold(), System::nanoTime, outageLog);

    this.pause =
        new PauseWatch(
            () ->
                database
                    .reading()
                    .withHandle(handle -> new ConsumerPauses().current(handle, receive.group())),
            new PauseLog());
    this.health =
        new Health(
            pause::isPaused, () -> isOutage(settling), () -> isOutage(receiving), System::nanoTime);
    metrics.showPause(registry, pause::isPaused);
    metrics.showOutage(registry, settling.side(), () -> isOutage(settling));
    metrics.showOutage(registry, receiving.side(), () -> isOutage(receiving));
    this.purge =
        retention
            .retention()
            .map(
                checked ->
                    new PurgeTask(
                        new Purge(
                            database.jdbi(),
                            receive.group(),
                            UUID.randomUUID().toString(),
                            checked),
                        new PurgeMetrics(registry),
                        System::nanoTime,
                        settling,
                        stopSignal::fail));
    LaneMonitor laneMonitor = new LaneMonitor(registry);
    this.processing =
        Processing.of(
            database.jdbi(),
            Dialect.of(database.engine()),
            decoder,
            handler,
            rules,
            Listeners.of(new EventLog(settling), metrics, laneMonitor),
            traces,
            faults);
    laneMonitor.show(processing);
    this.handlerLimits = HandlerWatchdog.Limits.of(receive.lanes().handlerTimeout());
    this.heartbeat =
        new Heartbeat(
            database.jdbi(),
            new WorkerRow.Identity(
                receive.group(),
                receive.topic(),
                ProcessInfo.host(),
                ProcessHandle.current().pid(),
                ProcessInfo.version(),
                mode,
                handlers),
            pause::isPaused,
            this::busy,
            this::currentHealth,
            System::nanoTime,
            process.cautiousStart());
    this.lanes =
        new LaneScheduler(
            receive.group(),
            receive
                .lanes()
                .settings(
                    PoolOptions.handlers(
                        database.engine(),
                        receive.concurrency(),
                        database.dataSource().getMaximumPoolSize())),
            processing,
            new CrashDetection(System::nanoTime, heartbeat::mayHaveCrashed),
            Threads.handlers(receive.concurrency()),
            timer,
            System::nanoTime,
            stopSignal::fail);
    metrics.showLanes(registry, lanes::lanes, lanes::busy);
    GroupMetrics groupMetrics = new GroupMetrics(registry);
    new WorkerSettings(database.jdbi(), receive.group()).record(handlers, rules.onUnknownEffect());
    this.requests =
        new RequestTasks(
            database,
            receive.group(),
            new RequestActions(database.jdbi(), processing, decoder, handler),
            life.redriveAfter(),
            pause::isPaused,
            groupMetrics,
            settling,
            stopSignal::fail);
    BrokerProbe probe = new BrokerProbe(client, broker.requestTimeout());
    BrokerWatch brokers =
        new BrokerWatch(
            database.jdbi(),
            receive.group(),
            receive.topic(),
            () -> probe.brokers(receive.topic()),
            new BrokerMonitor(registry, receive.topic()));
    this.tasks =
        new PeriodicTasks(
            database,
            receive.group(),
            processing,
            lanes,
            pause,
            heartbeat,
            this::isOutage,
            groupMetrics,
            brokers,
            requests,
            settling,
            stopSignal::fail);
    this.loss =
        new LossTask(
            database.jdbi(),
            new LossSettings(
                receive.group(),
                receive.topic(),
                !receive.tags().isEmpty(),
                retention.retention().map(Retention::inbox)),
            receive.onLostCommits(),
            receive.adminEndpoint(),
            lanes,
            pause::isPaused,
            registry);
    this.order =
        new OrderTask(
            database, settings, new OffsetExemption(decoder, rules.sequences()), lanes, registry);
    Duration invisibleTime =
        switch (receive.mode()) {
          case SIMPLE -> settings.invisibleTime();
          case PUSH -> PushReceiver.INVISIBLE_TIME;
        };
    this.idleTimer = new IdleTimer(invisibleTime, System::nanoTime);
    Listeners<ReceiveListener> receiveListeners =
        Listeners.of(
            new ReceiveOutage(receiving),
            new ReceiveLog(System::nanoTime),
            idleTimer,
            metrics,
            new ReceiveFaultPoints(faults));
    Receiver.Parts receiverParts =
        new Receiver.Parts(
            client,
            ClientStart.ofConsumer(broker, receive.topic(), receive.group()),
            settings,
            new PositionReporter(
                new OrderFilter(
                    order.queueOrder(),
                    lanes::isHalted,
                    invisibleTime,
                    timer,
                    System::nanoTime,
                    receiveListeners),
                loss.guard()),
            lanes,
            System::nanoTime,
            receiveListeners,
            traces,
            stopSignal::fail);
    this.receiver =
        switch (receive.mode()) {
          case SIMPLE -> new SimpleReceiver(receiverParts, timer);
          case PUSH -> new PushReceiver(receiverParts, life.untilIdle().isPresent());
        };
    this.recovery =
        new Recovery(
            settling,
            receiver,
            lanes,
            () -> pause.isPaused() || loss.guard().isBlocked(),
            this::probe,
            System::nanoTime,
            stopSignal::fail);
    this.backlog =
        receive
            .adminEndpoint()
            .map(
                endpoint ->
                    BacklogParts.create(
                        endpoint,
                        settings,
                        loss.guard(),
                        registry,
                        brokers,
                        () -> isOutage() || pause.isPaused()));
    this.healthReport =
        new HealthReport(outageLog, pause::isPaused, brokers, backlog, processing.watchdog());
    this.description = receive.description(broker.endpoints());
  }

  /** Throws unless the database is available and its schema is complete. */
  private void probe() {
    database.jdbi().useHandle(handle -> handle.execute("select 1"));
    new Schema(database).requireComplete();
    processing.pendingWrites().flush();
  }

  private WorkerHealth currentHealth() {
    return healthReport.get();
  }

  private int busy() {
    return lanes.busy() + requests.running();
  }

  private boolean isOutage() {
    return settling.isOpen() || receiving.isOpen();
  }

  /** During a pause, the database or the broker may be down on purpose. */
  private boolean isOutage(CircuitBreaker side) {
    return side.isOpen() && !pause.isPaused();
  }
}
