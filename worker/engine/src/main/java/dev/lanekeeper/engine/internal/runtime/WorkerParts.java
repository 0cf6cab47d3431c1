package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.BrokerProbe;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.backlog.BacklogWatch;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.message.BodyLimits;
import dev.lanekeeper.engine.internal.operate.WorkerSettings;
import dev.lanekeeper.engine.internal.process.CrashDetection;
import dev.lanekeeper.engine.internal.process.HandlerWatchdog;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.receive.IdleTimer;
import dev.lanekeeper.engine.internal.receive.OrderFilter;
import dev.lanekeeper.engine.internal.receive.PauseWatch;
import dev.lanekeeper.engine.internal.receive.PositionReporter;
import dev.lanekeeper.engine.internal.receive.PushReceiver;
import dev.lanekeeper.engine.internal.receive.ReceiveEvents;
import dev.lanekeeper.engine.internal.receive.ReceiveSettings;
import dev.lanekeeper.engine.internal.receive.Receiver;
import dev.lanekeeper.engine.internal.receive.Recovery;
import dev.lanekeeper.engine.internal.receive.SimpleReceiver;
import dev.lanekeeper.engine.internal.receive.order.OffsetExemption;
import dev.lanekeeper.engine.internal.restore.LossSettings;
import dev.lanekeeper.engine.internal.schema.Schema;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.settings.EngineSetting;
import dev.lanekeeper.engine.internal.settings.PoolSizes;
import dev.lanekeeper.engine.internal.store.Inbox;
import dev.lanekeeper.engine.internal.store.consumer.Admission;
import dev.lanekeeper.engine.internal.store.consumer.BrokerWatch;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerPauses;
import dev.lanekeeper.engine.internal.store.consumer.WorkerHealth;
import dev.lanekeeper.engine.internal.store.consumer.WorkerRow;
import dev.lanekeeper.engine.internal.store.retention.Purge;
import dev.lanekeeper.engine.internal.store.retention.Retention;
import dev.lanekeeper.engine.internal.telemetry.BrokerMonitor;
import dev.lanekeeper.engine.internal.telemetry.EventLog;
import dev.lanekeeper.engine.internal.telemetry.GroupMetrics;
import dev.lanekeeper.engine.internal.telemetry.Health;
import dev.lanekeeper.engine.internal.telemetry.HealthReport;
import dev.lanekeeper.engine.internal.telemetry.LaneMonitor;
import dev.lanekeeper.engine.internal.telemetry.OutageLog;
import dev.lanekeeper.engine.internal.telemetry.PauseLog;
import dev.lanekeeper.engine.internal.telemetry.ProcessingOutageDetector;
import dev.lanekeeper.engine.internal.telemetry.PurgeMetrics;
import dev.lanekeeper.engine.internal.telemetry.ReceiveLog;
import dev.lanekeeper.engine.internal.telemetry.WorkerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.apache.rocketmq.client.apis.ClientConfiguration;

/**
 * Creates and wires the components of a worker. None of them runs until {@link WorkerRuntime}
 * starts it.
 */
final class WorkerParts {

  final Health health;
  final ScheduledExecutorService timer;

  final WorkerMetrics metrics;
  private final SqlDatabase database;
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
  private final Admission admission;
  final CircuitBreaker processingBreaker;
  final CircuitBreaker receiveBreaker;
  final Recovery recovery;
  final Optional<BacklogWatch> backlog;
  final ConnectionWatch connectionWatch;
  final String description;
  private final HealthReport healthReport;

  WorkerParts(
      EngineContext context,
      ConsumerDefinition consumer,
      ConsumerSettings settings,
      SqlDatabase database,
      MeterRegistry registry,
      Threads threads,
      Consumer<Throwable> onFatal) {
    String topic = consumer.topic();
    String group = consumer.consumerGroup();
    BrokerConnection broker = context.requireBroker();
    ClientConfiguration client = broker.clientConfiguration();
    ReceiveSettings receiveSettings = settings.receiving(topic, group);
    Duration outageThreshold = settings.duration(EngineSetting.OUTAGE_THRESHOLD);
    String mode = settings.mode().name().toLowerCase(Locale.ROOT);
    FaultPoints faults = FaultPoints.ofThisProcess();
    String workerId = UUID.randomUUID().toString();
    this.database = database;
    this.timer = threads.scheduler("timer", 1);
    this.metrics = new WorkerMetrics(registry, Clock.systemUTC(), System::nanoTime);
    OutageLog outageLog = new OutageLog();
    this.processingBreaker =
        new CircuitBreaker(
            CircuitBreaker.Side.SETTLING, outageThreshold, System::nanoTime, outageLog);
    this.receiveBreaker =
        new CircuitBreaker(
            CircuitBreaker.Side.RECEIVING, outageThreshold, System::nanoTime, outageLog);

    this.pause =
        new PauseWatch(
            () ->
                database
                    .reading()
                    .withHandle(handle -> new ConsumerPauses().current(handle, group)),
            new PauseLog());
    this.health =
        new Health(
            this::isPaused,
            () -> isOutage(processingBreaker),
            () -> isOutage(receiveBreaker),
            System::nanoTime);
    metrics.registerPauseGauge(registry, this::isPaused);
    metrics.registerOutageGauge(
        registry, processingBreaker.side(), () -> isOutage(processingBreaker));
    metrics.registerOutageGauge(registry, receiveBreaker.side(), () -> isOutage(receiveBreaker));
    this.purge =
        settings
            .retention()
            .map(
                checked ->
                    new PurgeTask(
                        new Purge(database.jdbi(), group, workerId, checked),
                        new PurgeMetrics(registry),
                        System::nanoTime,
                        processingBreaker,
                        onFatal));
    LaneMonitor laneMonitor = new LaneMonitor(registry, consumer.spelling());
    Pipeline pipeline =
        Pipeline.create(
            context,
            consumer,
            consumer.handler(),
            settings,
            database,
            Listeners.of(
                new ProcessingOutageDetector(processingBreaker),
                new EventLog(consumer.spelling()),
                metrics,
                laneMonitor),
            faults,
            workerId);
    this.processing = pipeline.processing();
    laneMonitor.registerGauges(processing);
    this.handlerLimits =
        HandlerWatchdog.Limits.of(settings.duration(EngineSetting.HANDLER_TIMEOUT));
    WorkerRow.Identity identity =
        new WorkerRow.Identity(
            group,
            topic,
            ProcessInfo.host(),
            ProcessHandle.current().pid(),
            ProcessInfo.version(),
            mode,
            consumer.handlerNames());
    this.admission =
        new Admission(
            identity,
            pipeline.keyRules(),
            consumer.spelling(),
            new AdmissionSteps(database.jdbi(), consumer, pipeline));
    this.heartbeat =
        new Heartbeat(
            workerId,
            database.jdbi(),
            identity,
            admission,
            pause::isPaused,
            this::busy,
            this::currentHealth,
            System::nanoTime,
            settings.duration(EngineSetting.CAUTIOUS_START));
    this.lanes =
        new LaneScheduler(
            group,
            settings
                .lanes(
                    PoolSizes.handlers(
                        database.product(), settings.concurrency(), PoolSizes.of(settings)))
                .withBudget(context.pool().share(settings)),
            processing,
            new CrashDetection(System::nanoTime, heartbeat::mayHaveCrashed),
            threads.handlers(settings.concurrency()),
            timer,
            System::nanoTime,
            onFatal);
    metrics.registerLaneGauges(registry, lanes::lanes, lanes::busy);
    GroupMetrics groupMetrics = new GroupMetrics(registry);
    new WorkerSettings(database.jdbi(), group)
        .record(consumer.handlerNames(), pipeline.rules().onUnknownEffect());
    this.requests =
        new RequestTasks(
            threads,
            database,
            group,
            pipeline.actions(),
            settings.redriveAfter(),
            consumer.knownTypes(),
            this::isPaused,
            groupMetrics,
            processingBreaker,
            onFatal);
    BrokerProbe probe = new BrokerProbe(client, broker.requestTimeout());
    BrokerWatch brokers =
        new BrokerWatch(
            database.jdbi(),
            group,
            topic,
            () -> probe.brokers(topic),
            new BrokerMonitor(registry, topic));
    this.tasks =
        new PeriodicTasks(
            threads,
            database,
            group,
            processing,
            lanes,
            pause,
            this::isPaused,
            heartbeat,
            this::isOutage,
            groupMetrics,
            brokers,
            requests,
            processingBreaker,
            onFatal);
    this.loss =
        new LossTask(
            threads,
            database.jdbi(),
            new LossSettings(
                group,
                topic,
                heartbeat.id(),
                !settings.tags().isEmpty(),
                settings.retention().map(Retention::inbox)),
            settings.onLostCommits(),
            settings.nameServers(broker),
            lanes,
            pause::isPaused,
            registry);
    if (context.transactions().isPresent()) {
      loss.guard().installIn(pipeline.handlerJdbi());
    }
    this.order =
        new OrderTask(
            workerId,
            threads,
            database,
            receiveSettings,
            new OffsetExemption(pipeline.decoder(), pipeline.rules().sequences()),
            lanes,
            registry);
    Duration invisibleTime =
        switch (settings.mode()) {
          case SIMPLE -> receiveSettings.invisibleTime();
          case PUSH -> PushReceiver.INVISIBLE_TIME;
        };
    this.idleTimer = new IdleTimer(invisibleTime, System::nanoTime);
    ReceiveEvents receiveEvents =
        new ReceiveEvents(
            receiveBreaker,
            idleTimer,
            faults,
            Listeners.of(new ReceiveLog(System::nanoTime), metrics));
    Receiver.Parts receiverParts =
        new Receiver.Parts(
            client,
            ClientStart.ofConsumer(broker, topic, group),
            receiveSettings,
            BodyLimits.received(context.consumerCount()),
            new PositionReporter(
                new OrderFilter(
                    order.queueOrder(),
                    lanes::isHalted,
                    invisibleTime,
                    timer,
                    System::nanoTime,
                    receiveEvents),
                loss.guard()),
            lanes,
            System::nanoTime,
            receiveEvents,
            pipeline.traces(),
            onFatal);
    this.receiver =
        switch (settings.mode()) {
          case SIMPLE -> new SimpleReceiver(receiverParts, timer);
          case PUSH -> new PushReceiver(receiverParts, context.host().stopsWhenIdle());
        };
    this.recovery =
        new Recovery(
            processingBreaker,
            receiver,
            lanes,
            () -> isPaused() || loss.guard().isBlocked(),
            this::probe,
            time ->
                database
                    .reading()
                    .withHandle(handle -> new Inbox().hasAppliedWithin(handle, group, time)),
            System::nanoTime,
            onFatal);
    this.backlog =
        settings
            .nameServers(broker)
            .map(
                endpoint ->
                    BacklogParts.create(
                        endpoint,
                        receiveSettings,
                        loss.guard(),
                        registry,
                        brokers,
                        () -> isOutage() || isPaused()));
    this.connectionWatch =
        new ConnectionWatch(database::waitForConnection, this::isPaused, processingBreaker);
    this.healthReport =
        new HealthReport(outageLog, pause::isPaused, brokers, backlog, processing.watchdog());
    this.description =
        mode + " mode, topic " + topic + ", consumer group " + group + ", " + broker.endpoints();
  }

  /** Returns whether the worker's rules agree with those of the other workers. */
  boolean isAdmitted() {
    return admission.isAdmitted();
  }

  /** Returns whether the consumer group is paused, or this worker waits for others to stop. */
  boolean isPaused() {
    return pause.isPaused() || !isAdmitted();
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
    return processingBreaker.isOpen() || receiveBreaker.isOpen();
  }

  /**
   * Returns whether a circuit breaker is open while the consumer group is not paused. During a
   * pause, the database or the broker may be down on purpose.
   */
  private boolean isOutage(CircuitBreaker breaker) {
    return breaker.isOpen() && !pause.isPaused();
  }
}
